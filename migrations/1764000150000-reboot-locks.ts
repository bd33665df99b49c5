import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, id, indexOn, key, number, optional, text, uniqueIndexOn, word } from './schema-words.ts';

const LOCKS = new Table({
  name: 'reboot_locks',
  columns: [
    key(id('id')),
    id('customer_id'),
    id('cluster_id'),
    optional(id('held_cluster_id')),
    id('node_id'),
    word('node_name'),
    word('state'),
    text('asked_by'),
    optional(text('owner')),
    flag('reboots'),
    text('may_stop'),
    id('job_id'),
    optional(text('drain')),
    text('failure'),
    text('findings'),
    flag('is_broken'),
    number('version'),
    number('created_at'),
    optional(number('granted_at')),
    number('due_at'),
    optional(number('ended_at')),
  ],
  indices: [
    indexOn('customer_id'),
    indexOn('cluster_id'),
    { ...uniqueIndexOn('held_cluster_id'), name: 'reboot_locks_held' },
    indexOn('created_at'),
    indexOn('ended_at'),
    { ...indexOn('state', 'id'), name: 'reboot_locks_by_state', where: `state <> ''` },
  ],
});

export class RebootLocks1764000150000 implements MigrationInterface {
  name = 'RebootLocks1764000150000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(LOCKS);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(LOCKS.name);
  }
}
