import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { optional, word } from './schema-words.ts';

/** Stores the address that nodes dial, where it is not the arbiter's SSH address. */
export class VoteAddresses1764000064000 implements MigrationInterface {
  name = 'VoteAddresses1764000064000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('arbiters', new TableColumn(optional(word('vote_address'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('arbiters', 'vote_address');
  }
}
