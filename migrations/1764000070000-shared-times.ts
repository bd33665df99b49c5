import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, key, number } from './schema-words.ts';

const SHARING = ['readings', 'vote_states'];

/** On SQLite, each connection defines this function: see `src/platform/database/latest-time.ts`. */
const LATEST_TIME = `CREATE OR REPLACE FUNCTION latest_time(own bigint, shared_time_id text, row_id text) RETURNS bigint
  LANGUAGE sql STABLE AS 'SELECT GREATEST($1, (SELECT at FROM shared_times WHERE id = $2))'`;

const isPostgres = ({ connection }: QueryRunner): boolean => connection.options.type === 'postgres';

export class SharedTimes1764000070000 implements MigrationInterface {
  name = 'SharedTimes1764000070000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(new Table({ name: 'shared_times', columns: [key(id('id')), number('at')] }));
    // TypeORM's `addColumn` would copy the whole table on SQLite.
    for (const table of SHARING) await runner.query(`ALTER TABLE ${table} ADD COLUMN "shared_time_id" varchar(36)`);
    if (isPostgres(runner)) await runner.query(LATEST_TIME);
  }

  async down(runner: QueryRunner): Promise<void> {
    if (isPostgres(runner)) await runner.query('DROP FUNCTION latest_time');
    for (const table of SHARING) await runner.query(`ALTER TABLE ${table} DROP COLUMN shared_time_id`);
    await runner.dropTable('shared_times');
  }
}
