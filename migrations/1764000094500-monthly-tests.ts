import type { MigrationInterface, QueryRunner } from 'typeorm';

const TABLES = ['webhooks', 'mail_recipients'];

/** A receiver can get a test message every month. Existing ones get none. */
export class MonthlyTests1764000094500 implements MigrationInterface {
  name = 'MonthlyTests1764000094500';

  async up(runner: QueryRunner): Promise<void> {
    const no = runner.connection.options.type === 'postgres' ? 'false' : '0';
    for (const table of TABLES)
      await runner.query(`ALTER TABLE ${table} ADD COLUMN "monthly_test" boolean NOT NULL DEFAULT (${no})`);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.query(`ALTER TABLE ${table} DROP COLUMN "monthly_test"`);
  }
}
