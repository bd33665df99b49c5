import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { text } from './schema-words.ts';

/** The words by which people select clusters. */
export class ClusterTags1764000130000 implements MigrationInterface {
  name = 'ClusterTags1764000130000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('clusters', new TableColumn({ ...text('tags'), default: `'[]'` }));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('clusters', 'tags');
  }
}
