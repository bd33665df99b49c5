import { Table, TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, indexOn, key, number, optional, text, word } from './schema-words.ts';

const OUTAGES = new Table({
  name: 'node_outages',
  columns: [
    key(id('id')),
    id('cluster_id'),
    id('customer_id'),
    word('address'),
    number('from_at'),
    optional(number('to_at')),
  ],
  indices: [indexOn('cluster_id'), indexOn('to_at')],
});
const INDEXES = [
  ['clusters', { name: 'clusters_not_onboarded', ...indexOn('id'), where: `state <> 'onboarded'` }],
  ['conformance_results', { name: 'not_conformant', ...indexOn('subject_id'), where: `state <> 'conformant'` }],
] as const;

/** Notes about customers, outages of nodes, and indexes that find the few clusters that are not as they should be. */
export class NotesAndOutages1764000042000 implements MigrationInterface {
  name = 'NotesAndOutages1764000042000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(OUTAGES.clone());
    await runner.addColumn('customers', new TableColumn(optional(text('notes'))));
    for (const [table, index] of INDEXES) await runner.createIndex(table, new TableIndex(index));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [table, { name }] of INDEXES) await runner.dropIndex(table, name);
    await runner.dropColumn('customers', 'notes');
    await runner.dropTable(OUTAGES.name);
  }
}
