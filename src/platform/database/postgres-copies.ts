import type { Period } from '../../kernel/time.ts';
import type { PlainRow } from './rows.ts';
import { connectToTables } from './postgres-schema.ts';
import { snapshotOfPostgres } from './snapshot.ts';
import { openFile, tablesIn } from './sqlite-file.ts';

/* Both databases have the same tables, so one kind of backup serves both, and no tool of a matching version is needed. */

const ROWS_AT_ONCE = 500;

/** Replaces the rows of an SQLite file with a consistent view of PostgreSQL's. @throws if their schemas are of different versions */
export const copyFromPostgres = async (url: string, path: string): Promise<void> => {
  using file = openFile(path);
  await using snapshot = await snapshotOfPostgres(url);
  let versions = 0;
  for await (const { count } of snapshot.rows('SELECT COUNT(*) AS count FROM migrations')) versions = Number(count);
  if (versions !== file.prepare('SELECT COUNT(*) FROM migrations').pluck().get())
    throw new Error(
      'the database belongs to another version of Umpire. Use the command of the version that runs on it',
    );
  file.exec('PRAGMA synchronous = OFF; PRAGMA foreign_keys = OFF; BEGIN');
  for (const table of tablesIn(file)) {
    file.exec(`DELETE FROM "${table}"`);
    const columns = file
      .prepare(`SELECT * FROM "${table}"`)
      .columns()
      .map(({ name }) => name);
    const insert = file.prepare(`INSERT INTO "${table}" VALUES (${columns.map(() => '?').join(', ')})`);
    for await (const row of snapshot.rows(`SELECT * FROM "${table}"`))
      insert.run(columns.map((name) => (typeof (row[name] as unknown) === 'boolean' ? Number(row[name]) : row[name])));
  }
  file.exec('COMMIT');
};

/** Replaces the rows of a PostgreSQL database with those of an SQLite file of the same version, all or none. */
export const copyToPostgres = async (path: string, url: string): Promise<void> => {
  await using client = await connectToTables(url);
  using file = openFile(path);
  const tables = tablesIn(file);
  await client.query('BEGIN');
  await client.query(`TRUNCATE ${tables.map((table) => `"${table}"`).join(', ')}`);
  for (const table of tables) {
    const rows = file.prepare<[], PlainRow>(`SELECT * FROM "${table}"`).iterate();
    const insert = `INSERT INTO "${table}" SELECT * FROM json_populate_recordset(NULL::"${table}", $1)`;
    let batch: PlainRow[] = [];
    for (const row of rows) {
      if (batch.push(row) < ROWS_AT_ONCE) continue;
      await client.query(insert, [asJson(batch)]);
      batch = [];
    }
    await client.query(insert, [asJson(batch)]);
  }
  await client.query('COMMIT');
};

const HAS_PROCESSES = `SELECT 1 FROM pg_tables WHERE schemaname = current_schema() AND tablename = 'sealing_processes'`;

const RUNNING = `SELECT 1 FROM sealing_processes WHERE seen_at BETWEEN $1 AND $2 OR EXISTS (
  SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'umpire')`;

/**
 * Whether a process of the service runs: it has not signed off, and has reported in this period or may still be connected. Connections
 * alone cannot tell, because behind a pooler they outlive their client, and take the name of the next.
 */
export const isInUse = async (url: string, { from, to }: Period): Promise<boolean> => {
  await using client = await connectToTables(url);
  const { rows: tables } = await client.query(HAS_PROCESSES);
  return tables.length > 0 && (await client.query(RUNNING, [from, to])).rows.length > 0;
};

/** PostgreSQL cannot store a NUL, which the output of a host may contain. */
const asJson = (rows: readonly PlainRow[]): string =>
  JSON.stringify(rows, (_, value: unknown) => (typeof value === 'string' ? value.replaceAll('\0', '\uFFFD') : value));
