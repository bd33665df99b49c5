import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { optional, word } from './schema-words.ts';

/** Stores the key that a host presents instead of its confirmed one. */
export class ChangedHostKeys1764000059000 implements MigrationInterface {
  name = 'ChangedHostKeys1764000059000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('host_keys', new TableColumn(optional(word('changed_to'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('host_keys', 'changed_to');
  }
}
