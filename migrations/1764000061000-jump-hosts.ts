import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { holds, id, indexOn, key, number, optional, word } from './schema-words.ts';

const JUMP_HOSTS = new Table({
  name: 'jump_hosts',
  columns: [
    key(id('id')),
    word('name'),
    optional(id('customer_id')),
    word('address'),
    number('ssh_port'),
    id('credential_id'),
    id('host_key_id'),
    number('version'),
    number('created_at'),
  ],
  indices: [indexOn('customer_id')],
  foreignKeys: [
    holds('customer_id', 'customers'),
    holds('credential_id', 'ssh_credentials'),
    holds('host_key_id', 'host_keys'),
  ],
});

export class JumpHosts1764000061000 implements MigrationInterface {
  name = 'JumpHosts1764000061000';

  up(runner: QueryRunner): Promise<void> {
    return runner.createTable(JUMP_HOSTS);
  }

  down(runner: QueryRunner): Promise<void> {
    return runner.dropTable(JUMP_HOSTS.name);
  }
}
