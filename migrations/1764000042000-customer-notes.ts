import { TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { indexOn, optional, text } from './schema-words.ts';

const INDEXES = [
  ['clusters', { name: 'clusters_not_onboarded', ...indexOn('id'), where: `state <> 'onboarded'` }],
  ['conformance_results', { name: 'not_conformant', ...indexOn('subject_id'), where: `state <> 'conformant'` }],
] as const;

/** Notes about customers, and indexes that find the few clusters that are not as they should be. */
export class CustomerNotes1764000042000 implements MigrationInterface {
  name = 'CustomerNotes1764000042000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('customers', new TableColumn(optional(text('notes'))));
    for (const [table, index] of INDEXES) await runner.createIndex(table, new TableIndex(index));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [table, { name }] of INDEXES) await runner.dropIndex(table, name);
    await runner.dropColumn('customers', 'notes');
  }
}
