import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { number, optional } from './schema-words.ts';

/** Only one process at a time re-evaluates a cluster whose views have gone stale. */
export class WhoJudgesAnew1764000032000 implements MigrationInterface {
  name = 'WhoJudgesAnew1764000032000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('vote_states', new TableColumn(optional(number('taken_at'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('vote_states', 'taken_at');
  }
}
