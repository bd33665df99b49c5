import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag } from './schema-words.ts';

const TABLE = 'maintenance_windows';
const COLUMNS = ['stops_cluster', 'allows_renewals'];

/** By the last thing that Umpire has stored. No report can show a stop in a later one. */
const HAS_BEGUN = `from_at <= (SELECT MAX(at) FROM audit_events) OR from_at <= (SELECT MAX(judged_at) FROM vote_states)`;

/**
 * What a maintenance window says beyond the absence of a node. One that has begun goes on excusing a stop, so that reports about its time
 * agree with those that are signed. Nothing stored shows that anybody has meant a stop later, or has agreed to a renewal.
 */
export class WhatWindowsAllow1764000140000 implements MigrationInterface {
  name = 'WhatWindowsAllow1764000140000';

  async up(runner: QueryRunner): Promise<void> {
    const [no, yes] = runner.connection.options.type === 'postgres' ? ['false', 'true'] : ['0', '1'];
    for (const name of COLUMNS) await runner.addColumn(TABLE, new TableColumn({ ...flag(name), default: no }));
    await runner.query(`UPDATE ${TABLE} SET stops_cluster = ${yes} WHERE ${HAS_BEGUN}`);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const name of COLUMNS) await runner.dropColumn(TABLE, name);
  }
}
