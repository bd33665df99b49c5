import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, key, number, text, uniqueIndexOn, word } from './schema-words.ts';

const REFUSED = new Table({
  name: 'refused_subjects',
  columns: [
    key(id('id')),
    id('token_id'),
    text('issuer'),
    word('subject'),
    text('reason'),
    number('version'),
    number('created_at'),
  ],
  indices: [uniqueIndexOn('token_id')],
});

/** Subjects that the identity provider authenticates but that are no longer allowed in. */
export class RefusedSubjects1764000034000 implements MigrationInterface {
  name = 'RefusedSubjects1764000034000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(REFUSED);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(REFUSED.name);
  }
}
