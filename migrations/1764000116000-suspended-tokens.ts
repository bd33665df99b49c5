import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, optional, text } from './schema-words.ts';

const TABLES = ['tokens', 'agent_tokens'];

/** The tokens that a restore has suspended, and what the database that it replaced knew about access. */
export class SuspendedTokens1764000116000 implements MigrationInterface {
  name = 'SuspendedTokens1764000116000';

  async up(runner: QueryRunner): Promise<void> {
    const no = runner.connection.options.type === 'postgres' ? 'false' : '0';
    for (const table of TABLES)
      await runner.addColumn(table, new TableColumn({ ...flag('is_suspended'), default: no }));
    await runner.addColumn('restores', new TableColumn(optional(text('later_access'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('restores', 'later_access');
    for (const table of TABLES) await runner.dropColumn(table, 'is_suspended');
  }
}
