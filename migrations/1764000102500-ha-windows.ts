import { TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { indexOn, optional, word } from './schema-words.ts';

const TABLE = 'maintenance_windows';
const COLUMNS = [optional(word('ha_node')), optional(word('ha_request'))];
const REQUESTED = { name: 'windows_requested', ...indexOn('ha_request'), where: 'ha_request IS NOT NULL' };

/** The maintenance windows that Umpire opens for nodes in HA's maintenance mode. */
export class HaWindows1764000102500 implements MigrationInterface {
  name = 'HaWindows1764000102500';

  async up(runner: QueryRunner): Promise<void> {
    for (const column of COLUMNS) await runner.addColumn(TABLE, new TableColumn(column));
    await runner.createIndex(TABLE, new TableIndex(REQUESTED));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropIndex(TABLE, REQUESTED.name);
    for (const { name } of COLUMNS) await runner.dropColumn(TABLE, name);
  }
}
