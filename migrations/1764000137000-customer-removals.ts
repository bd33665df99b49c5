import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, key, text, word } from './schema-words.ts';

const REMOVALS = new Table({
  name: 'customer_removals',
  columns: [
    key(id('id')),
    word('state'),
    text('asked_by'),
    text('work'),
    text('deleted_clusters'),
    text('left_on_hosts'),
    text('findings'),
  ],
});

export class CustomerRemovals1764000137000 implements MigrationInterface {
  name = 'CustomerRemovals1764000137000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(REMOVALS);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(REMOVALS.name);
  }
}
