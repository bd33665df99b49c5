import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, optional } from './schema-words.ts';

const TABLES = ['nodes', 'arbiters', 'host_keys'];

/** Stores the route by which a host is reached. */
export class Routes1764000060000 implements MigrationInterface {
  name = 'Routes1764000060000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.addColumn(table, new TableColumn(optional(id('via'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.dropColumn(table, 'via');
  }
}
