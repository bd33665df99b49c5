import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, id, key, number, optional, text, word } from './schema-words.ts';

const COPIES = new Table({
  name: 'standby_copies',
  columns: [
    key(id('standby_id')),
    flag('copies_key'),
    flag('has_key'),
    number('requested_at'),
    optional(number('backup_at')),
    optional(word('tested')),
    optional(number('tested_at')),
    optional(text('finding')),
  ],
});

/** The standby that gets a copy of Umpire, and the result of its last test. */
export class StandbyCopies1764000098000 implements MigrationInterface {
  name = 'StandbyCopies1764000098000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(COPIES.clone());
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(COPIES.name);
  }
}
