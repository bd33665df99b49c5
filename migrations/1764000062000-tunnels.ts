import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, id, indexOn, key, number, optional, text, uniqueIndexOn, word } from './schema-words.ts';

const TABLES = [
  new Table({
    name: 'tunnels',
    columns: [
      key(id('id')),
      id('customer_id'),
      id('invitation_id'),
      word('hostname'),
      word('address'),
      number('ssh_port'),
      word('fingerprint'),
      id('credential_id'),
      flag('was_used'),
      number('version'),
      number('enrolled_at'),
    ],
    indices: [indexOn('customer_id'), indexOn('invitation_id'), uniqueIndexOn('fingerprint')],
  }),
  new Table({
    name: 'invitation_lines',
    columns: [
      key(word('token_hash')),
      id('invitation_id'),
      id('customer_id'),
      optional(id('tunnel_id')),
      number('expires_at'),
    ],
    indices: [indexOn('invitation_id')],
  }),
  new Table({ name: 'tunnel_keys', columns: [key(word('name')), text('sealed_private_key')] }),
];

export class Tunnels1764000062000 implements MigrationInterface {
  name = 'Tunnels1764000062000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.createTable(table);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.dropTable(table.name);
  }
}
