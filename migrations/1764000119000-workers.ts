import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, id, key, number, text } from './schema-words.ts';

const WORKERS = new Table({
  name: 'workers',
  columns: [key(id('id')), text('broken_stages'), flag('sends_heartbeat'), number('seen_at')],
});

/** Whether alarms get through each worker that shares the database. */
export class Workers1764000119000 implements MigrationInterface {
  name = 'Workers1764000119000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(WORKERS);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(WORKERS.name);
  }
}
