import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { number, optional } from './schema-words.ts';

/** Counts how often the service has retried a frozen job by itself. */
export class AutomaticRetries1764000050000 implements MigrationInterface {
  name = 'AutomaticRetries1764000050000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('jobs', new TableColumn(optional(number('automatic_retries'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('jobs', 'automatic_retries');
  }
}
