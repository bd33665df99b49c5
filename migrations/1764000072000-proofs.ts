import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, id, key, number, optional, word } from './schema-words.ts';

const PROOFS = new Table({
  name: 'proofs',
  withoutRowid: true,
  columns: [
    key(id('arbiter_id')),
    key(number('at')),
    key(id('id')),
    id('instance_id'),
    word('kind'),
    word('outcome'),
    optional(word('cause')),
    flag('has_job'),
    optional(word('serial')),
  ],
});

const fromJobs = (
  cause: string,
): string => `INSERT INTO proofs (arbiter_id, at, id, instance_id, kind, outcome, cause, has_job)
  SELECT arbiter_id, created_at, id, COALESCE(instance_id, ''), kind, CASE state WHEN 'done' THEN 'passed' ELSE 'failed' END, ${cause}, TRUE
  FROM jobs WHERE kind IN ('prove-arbiter', 'sync-standby') AND state IN ('done', 'undone') ORDER BY arbiter_id, created_at`;

/** The history of proofs. It begins with those that ran as jobs, which stay as they are. */
export class Proofs1764000072000 implements MigrationInterface {
  name = 'Proofs1764000072000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(PROOFS.clone());
    const isPostgres = runner.connection.options.type === 'postgres';
    // PostgreSQL does not read JSON that contains a NUL, which the output of a host may.
    await runner.query(fromJobs(isPostgres ? `substring(finding FROM '"code":"([^"]*)"')` : "finding ->> 'code'"));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(PROOFS.name);
  }
}
