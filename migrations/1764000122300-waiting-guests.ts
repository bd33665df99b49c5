import type { MigrationInterface, QueryRunner } from 'typeorm';
import { filled, rewriteJson } from './json-rows.ts';

const GUESTS = { table: 'cluster_events', column: 'guests', where: 'guests IS NOT NULL' };

/** Gives the guests of each recorded failure `waitsForNode`. While a failure lasts, the next reading corrects it. */
export class WaitingGuests1764000122300 implements MigrationInterface {
  name = 'WaitingGuests1764000122300';

  async up(runner: QueryRunner): Promise<void> {
    await rewriteJson<object[]>(runner, GUESTS, (guests) => guests.map((one) => filled(one, { waitsForNode: false })));
  }

  /** The new field is valid in every version. */
  async down(): Promise<void> {}
}
