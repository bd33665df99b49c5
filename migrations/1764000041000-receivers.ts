import { Table, TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, id, indexOn, key, number, optional, text, uniqueIndexOn, word } from './schema-words.ts';

const TABLES = [
  new Table({
    name: 'tickets',
    columns: [
      key(id('webhook_id')),
      key(word('dedup_key')),
      optional(id('customer_id')),
      word('foreign_id'),
      word('number'),
      word('state'),
      optional(text('url')),
      number('since'),
    ],
    indices: [indexOn('webhook_id', 'foreign_id')],
  }),
  new Table({
    name: 'status_pages',
    columns: [key(id('customer_id')), word('key_hash'), number('created_at')],
    indices: [uniqueIndexOn('key_hash')],
  }),
];
const COLUMNS = [
  ['webhooks', { ...word('format'), default: "'umpire'" }],
  ['webhooks', { ...text('options'), default: "'{}'" }],
  ['webhooks', optional(text('sealed_credential'))],
  ['webhooks', optional(text('rejection'))],
] as const;
const BY_NAME = { name: 'clusters_folded_name', ...indexOn('folded_name') };

/** The formats of webhooks and their tickets, status pages, and reports for each customer. */
export class Receivers1764000041000 implements MigrationInterface {
  name = 'Receivers1764000041000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.createTable(table.clone());
    for (const [table, column] of COLUMNS) await runner.addColumn(table, new TableColumn(column));
    const no = runner.connection.options.type === 'postgres' ? 'false' : '0';
    await runner.addColumn('report_schedules', new TableColumn({ ...flag('for_each_customer'), default: no }));
    await runner.createIndex('clusters', new TableIndex(BY_NAME));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropIndex('clusters', BY_NAME.name);
    await runner.dropColumn('report_schedules', 'for_each_customer');
    for (const [table, { name }] of COLUMNS) await runner.dropColumn(table, name);
    for (const { name } of TABLES) await runner.dropTable(name);
  }
}
