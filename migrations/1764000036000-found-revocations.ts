import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, key, number, optional, word } from './schema-words.ts';

const FOUND = new Table({
  name: 'found_revocations',
  columns: [
    key(id('ca_id')),
    key(word('serial')),
    optional(id('certificate_id')),
    number('revoked_at'),
    word('reason'),
    id('arbiter_id'),
    number('list_number'),
    id('job_id'),
    number('found_at'),
  ],
});

/** Revocations that were learned from an arbiter, because a restored database did not have them. */
export class FoundRevocations1764000036000 implements MigrationInterface {
  name = 'FoundRevocations1764000036000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(FOUND);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(FOUND.name);
  }
}
