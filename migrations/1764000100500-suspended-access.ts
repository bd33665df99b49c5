import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag } from './schema-words.ts';

const TABLES = ['invitation_lines', 'tunnels'];

/** The invitations and tunnels that a restore has suspended. */
export class SuspendedAccess1764000100500 implements MigrationInterface {
  name = 'SuspendedAccess1764000100500';

  async up(runner: QueryRunner): Promise<void> {
    const no = runner.connection.options.type === 'postgres' ? 'false' : '0';
    for (const table of TABLES)
      await runner.addColumn(table, new TableColumn({ ...flag('is_suspended'), default: no }));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.dropColumn(table, 'is_suspended');
  }
}
