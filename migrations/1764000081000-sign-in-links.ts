import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { number, optional, word } from './schema-words.ts';

/** Sessions that wait behind a link, and the name of whoever holds the first admin token. */
export class SignInLinks1764000081000 implements MigrationInterface {
  name = 'SignInLinks1764000081000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('sessions', new TableColumn(optional(word('holder'))));
    await runner.addColumn('sessions', new TableColumn(optional(number('link_until'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('sessions', 'link_until');
    await runner.dropColumn('sessions', 'holder');
  }
}
