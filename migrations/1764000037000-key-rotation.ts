import { TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { indexOn, optional, text } from './schema-words.ts';

const COLUMNS = [optional(text('rotation')), optional(text('sealed_other_key'))];
const INDEXES = [
  ['host_keys', { name: 'host_keys_fingerprint', ...indexOn('fingerprint') }],
  ['nodes', { name: 'nodes_host_key', ...indexOn('host_key_id') }],
] as const;

/** An SSH credential has two keys while it is rotated, and nodes are looked up by their host key. */
export class KeyRotation1764000037000 implements MigrationInterface {
  name = 'KeyRotation1764000037000';

  async up(runner: QueryRunner): Promise<void> {
    for (const column of COLUMNS) await runner.addColumn('ssh_credentials', new TableColumn(column));
    for (const [table, index] of INDEXES) await runner.createIndex(table, new TableIndex(index));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [table, { name }] of INDEXES) await runner.dropIndex(table, name);
    for (const { name } of COLUMNS) await runner.dropColumn('ssh_credentials', name);
  }
}
