import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, optional } from './schema-words.ts';

/** All attempts with one Idempotency-Key use the same resource id, so a retry finds what the first attempt created. */
export class IdOfWhatAKeyedRequestMakes1764000004000 implements MigrationInterface {
  name = 'IdOfWhatAKeyedRequestMakes1764000004000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('idempotent_answers', new TableColumn(optional(id('made_id'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('idempotent_answers', 'made_id');
  }
}
