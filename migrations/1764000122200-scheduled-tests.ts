import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag } from './schema-words.ts';

const MARK = `UPDATE jobs SET is_scheduled_test = TRUE WHERE asked_by LIKE '%"kind":"service"%' AND (kind = 'prove-arbiter'
  OR (kind = 'sync-standby' AND NOT EXISTS (SELECT 1 FROM job_steps WHERE job_id = jobs.id AND name = 'record-standby')))`;

/** Marks the jobs that are only a scheduled test. The releases up to 0.6 stored one for each qnetd and night. */
export class ScheduledTests1764000122200 implements MigrationInterface {
  name = 'ScheduledTests1764000122200';

  async up(runner: QueryRunner): Promise<void> {
    const no = runner.connection.options.type === 'postgres' ? 'false' : '0';
    await runner.addColumn('jobs', new TableColumn({ ...flag('is_scheduled_test'), default: no }));
    await runner.query(MARK);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('jobs', 'is_scheduled_test');
  }
}
