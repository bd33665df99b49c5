import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The last attempt of a webhook has the same finding. Plain SQL, because TypeORM would rebuild the table on SQLite. */
export class NoRejections1764000121000 implements MigrationInterface {
  name = 'NoRejections1764000121000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE webhooks DROP COLUMN rejection');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE webhooks ADD COLUMN rejection text');
  }
}
