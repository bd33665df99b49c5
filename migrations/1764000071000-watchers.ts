import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, key, number, word } from './schema-words.ts';

const TABLES = [
  new Table({ name: 'watch_leases', columns: [key(id('arbiter_id')), id('process_id'), number('expires_at')] }),
  new Table({ name: 'check_requests', columns: [key(id('arbiter_id')), key(word('name')), key(id('subject_id'))] }),
];

export class Watchers1764000071000 implements MigrationInterface {
  name = 'Watchers1764000071000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.createTable(table);
    // TypeORM's `dropColumn` would copy the whole table on SQLite.
    await runner.query('ALTER TABLE vote_states DROP COLUMN taken_at');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE vote_states ADD COLUMN taken_at bigint');
    for (const table of TABLES) await runner.dropTable(table.name);
  }
}
