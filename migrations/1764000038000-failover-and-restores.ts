import { Table, TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, key, number, optional, text, uniqueIndexOn, word } from './schema-words.ts';

const TABLES = [
  new Table({
    name: 'arbiter_tests',
    columns: [
      key(id('instance_id')),
      key(word('kind')),
      optional(id('job_id')),
      optional(text('finding')),
      optional(word('tested')),
      number('at'),
    ],
  }),
  new Table({
    name: 'restores',
    columns: [
      key(id('id')),
      word('cause'),
      optional(number('noticed_at')),
      optional(number('compared_at')),
      text('adopted'),
      text('unresolved'),
    ],
  }),
];
const ONE_STANDBY = { name: 'arbiters_standby_for', ...uniqueIndexOn('standby_for') };

/** Standbys and the tests of arbiters, campaigns whose jobs differ, and restored backups. */
export class FailoverAndRestores1764000038000 implements MigrationInterface {
  name = 'FailoverAndRestores1764000038000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.createTable(table.clone());
    await runner.addColumn('arbiters', new TableColumn(optional(id('standby_for'))));
    await runner.createIndex('arbiters', new TableIndex(ONE_STANDBY));
    await runner.addColumn('campaign_members', new TableColumn(optional(text('options'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('campaign_members', 'options');
    await runner.dropIndex('arbiters', ONE_STANDBY.name);
    await runner.dropColumn('arbiters', 'standby_for');
    for (const { name } of TABLES) await runner.dropTable(name);
  }
}
