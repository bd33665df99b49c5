import { TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { indexOn } from './schema-words.ts';

const SEARCHED = { name: 'nodes_searched', ...indexOn('cluster_id', 'address', 'name') };

/** Lets a search read the names and addresses of nodes without their wide rows. */
export class NodeSearch1764000043000 implements MigrationInterface {
  name = 'NodeSearch1764000043000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createIndex('nodes', new TableIndex(SEARCHED));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropIndex('nodes', SEARCHED.name);
  }
}
