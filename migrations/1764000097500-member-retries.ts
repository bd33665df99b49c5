import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { number } from './schema-words.ts';

/** Lets a failover try a qnetd or a cluster again by itself, a limited number of times. */
export class MemberRetries1764000097500 implements MigrationInterface {
  name = 'MemberRetries1764000097500';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('campaign_members', new TableColumn({ ...number('retries'), default: 0 }));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('campaign_members', 'retries');
  }
}
