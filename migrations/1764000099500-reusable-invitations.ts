import { Table, TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, indexOn, key, number, optional, text, word } from './schema-words.ts';

const SCRIPTS = new Table({
  name: 'setup_scripts',
  columns: [key(word('id')), text('text'), number('expires_at')],
});
const OF_LINES = [
  optional(number('host_limit')),
  { ...number('host_count'), default: 0 },
  optional(text('server')),
  optional(id('cluster_id')),
  optional(id('arbiter_id')),
];
const OF_TUNNELS = [optional(word('outside_address')), optional(number('waits_until')), optional(text('reading'))];
const WAITING = { name: 'tunnels_waiting', ...indexOn('waits_until'), where: 'waits_until IS NOT NULL' };

/** Invitations for many hosts, the hosts that wait for approval, and the scripts that invitations download. */
export class ReusableInvitations1764000099500 implements MigrationInterface {
  name = 'ReusableInvitations1764000099500';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(SCRIPTS.clone());
    for (const column of OF_LINES) await runner.addColumn('invitation_lines', new TableColumn(column));
    for (const column of OF_TUNNELS) await runner.addColumn('tunnels', new TableColumn(column));
    await runner.createIndex('tunnels', new TableIndex(WAITING));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropIndex('tunnels', WAITING.name);
    for (const { name } of OF_TUNNELS) await runner.dropColumn('tunnels', name);
    for (const { name } of OF_LINES) await runner.dropColumn('invitation_lines', name);
    await runner.dropTable(SCRIPTS.name);
  }
}
