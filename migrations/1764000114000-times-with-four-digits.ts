import type { MigrationInterface, QueryRunner } from 'typeorm';

const FIRST = Date.parse('0000-01-01T00:00:00.000Z');
const LAST = Date.parse('9999-12-31T23:59:59.999Z');

/** The times that a request could set, each with its new limits. A period stays at least a millisecond long. */
const COLUMNS = [
  ['tokens', 'expires_at', FIRST, LAST],
  ['alerts', 'muted_until', FIRST, LAST],
  ['incidents', 'muted_until', FIRST, LAST],
  ['maintenance_windows', 'from_at', FIRST, LAST - 1],
  ['maintenance_windows', 'to_at', FIRST + 1, LAST],
  ['reports', 'from_at', FIRST, LAST - 1],
  ['reports', 'to_at', FIRST + 1, LAST],
] as const;

/**
 * With an offset, a request could name a time in the year 10000 or -1, which no answer can contain. Audit events keep such times,
 * because they are hashed.
 */
export class TimesWithFourDigits1764000114000 implements MigrationInterface {
  name = 'TimesWithFourDigits1764000114000';

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, column, first, last] of COLUMNS) {
      await runner.query(`UPDATE ${table} SET ${column} = ${first} WHERE ${column} < ${first}`);
      await runner.query(`UPDATE ${table} SET ${column} = ${last} WHERE ${column} > ${last}`);
    }
  }

  /** The new times are valid in every version. */
  async down(): Promise<void> {}
}
