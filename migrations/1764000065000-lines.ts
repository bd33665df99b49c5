import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { optional, text } from './schema-words.ts';

/** The quality of the lines between the nodes of a cluster and its arbiter. */
export class Lines1764000065000 implements MigrationInterface {
  name = 'Lines1764000065000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('vote_states', new TableColumn(optional(text('lines'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('vote_states', 'lines');
  }
}
