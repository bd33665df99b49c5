import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { number, optional } from './schema-words.ts';

/** Records since when the problem of an alert has lasted without a break. For an existing alert, only its beginning is known. */
export class LastingAlerts1764000093000 implements MigrationInterface {
  name = 'LastingAlerts1764000093000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('alerts', new TableColumn(optional(number('lasting_since'))));
    await runner.query("UPDATE alerts SET lasting_since = since WHERE state = 'open' AND cleared_at IS NULL");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('alerts', 'lasting_since');
  }
}
