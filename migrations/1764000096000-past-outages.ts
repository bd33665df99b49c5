import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, optional, text } from './schema-words.ts';

/** Lets an incident report stops and crashes that were only learned afterwards, or make way for one that does. */
export class PastOutages1764000096000 implements MigrationInterface {
  name = 'PastOutages1764000096000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumns('incidents', [
      new TableColumn(optional(text('outages'))),
      new TableColumn(optional(id('replaced_by'))),
    ]);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumns('incidents', ['outages', 'replaced_by']);
  }
}
