import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { optional, text } from './schema-words.ts';

/** Stores the other port at which a customer's nodes reach their qnetd. */
export class Redirects1764000064100 implements MigrationInterface {
  name = 'Redirects1764000064100';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('qnetd_instances', new TableColumn(optional(text('redirect'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('qnetd_instances', 'redirect');
  }
}
