import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, key, number, text, word } from './schema-words.ts';

const TABLES = [
  new Table({ name: 'paces', columns: [key(id('id')), number('next_at'), number('paused_until'), number('pauses')] }),
  new Table({ name: 'sent_labels', columns: [key(id('webhook_id')), key(word('dedup_key')), text('labels')] }),
];

/** Stores how fast each receiver may get messages, and under which labels it has each open problem. */
export class PacesAndLabels1764000054000 implements MigrationInterface {
  name = 'PacesAndLabels1764000054000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.createTable(table.clone());
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const { name } of TABLES) await runner.dropTable(name);
  }
}
