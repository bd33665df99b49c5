import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { optional, text } from './schema-words.ts';

/** Incidents whose first message waits. */
export class WaitingIncidents1764000082000 implements MigrationInterface {
  name = 'WaitingIncidents1764000082000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('incidents', new TableColumn(optional(text('waiting'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('incidents', 'waiting');
  }
}
