import { TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { indexOn } from './schema-words.ts';

const TABLE = 'conformance_results';
const INDEX = { name: 'conformance_due', ...indexOn('kind'), where: 'due > 0' };

interface Row {
  readonly subject_id: string;
  readonly checks: string;
}

/** Checks that are only due no longer count as failed, also in the results that are stored already. */
export class DueChecks1764000094000 implements MigrationInterface {
  name = 'DueChecks1764000094000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`ALTER TABLE ${TABLE} ADD COLUMN "due" bigint NOT NULL DEFAULT (0)`);
    await runner.createIndex(TABLE, new TableIndex(INDEX));
    const rows = await runner.manager.query<Row[]>(
      `SELECT subject_id, checks FROM ${TABLE} WHERE checks LIKE '%"isDue":true%'`,
    );
    for (const { subject_id: id, checks } of rows) {
      const all = JSON.parse(checks) as { result: string; isDue?: true }[];
      const due = all.filter(({ result, isDue }) => result === 'failed' && isDue).length;
      const update = `UPDATE ${TABLE} SET due = :due, failed = failed - :due WHERE subject_id = :id`;
      await runner.query(...runner.connection.driver.escapeQueryWithParameters(update, { due, id }));
    }
    await runner.query(`UPDATE ${TABLE} SET state = CASE WHEN unseen > 0 THEN 'unknown' ELSE 'conformant' END
      WHERE due > 0 AND failed = 0`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`UPDATE ${TABLE} SET state = 'not-conformant', failed = failed + due WHERE due > 0`);
    await runner.dropIndex(TABLE, INDEX.name);
    await runner.query(`ALTER TABLE ${TABLE} DROP COLUMN "due"`);
  }
}
