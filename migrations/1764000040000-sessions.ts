import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { indexOn, key, number, optional, text, word } from './schema-words.ts';

const SESSIONS = new Table({
  name: 'sessions',
  columns: [key(word('secret_hash')), optional(word('token_hash')), optional(text('person')), number('expires_at')],
  indices: [indexOn('expires_at')],
});

/** Browsers that are signed in. */
export class Sessions1764000040000 implements MigrationInterface {
  name = 'Sessions1764000040000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(SESSIONS);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(SESSIONS.name);
  }
}
