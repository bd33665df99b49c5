import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, optional, text, word } from './schema-words.ts';

const COLUMNS = [
  ['cluster_events', optional(text('reasons'))],
  ['guest_states', { ...text('confirmations'), default: "'[]'" }],
  ['incidents', optional(flag('had_no_receiver'))],
  ['report_schedules', optional(word('provider'))],
] as const;

/** Why a vote was missing, the guests that a person has confirmed, messages without a receiver, and the provider's name in reports. */
export class ReasonsAndConfirmations1764000103500 implements MigrationInterface {
  name = 'ReasonsAndConfirmations1764000103500';

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, column] of COLUMNS) await runner.addColumn(table, new TableColumn(column));
    // The stored evidence lacks facts that the predictions now need.
    await runner.query('UPDATE guest_states SET due_at = 0');
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [table, { name }] of COLUMNS) await runner.dropColumn(table, name);
  }
}
