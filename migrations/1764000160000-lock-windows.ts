import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, optional } from './schema-words.ts';

const TABLE = 'maintenance_windows';
const COLUMN = optional(id('lock_id'));

/** The maintenance windows that Umpire opens for nodes with the reboot lock. */
export class LockWindows1764000160000 implements MigrationInterface {
  name = 'LockWindows1764000160000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn(TABLE, new TableColumn(COLUMN));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn(TABLE, COLUMN.name);
  }
}
