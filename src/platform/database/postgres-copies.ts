import { Client } from 'pg';
import type { PlainRow } from './plain-rows.ts';
import { snapshotOfPostgres } from './snapshot.ts';
import { openFile, tablesIn } from './sqlite-file.ts';

/* Both databases have the same tables, so one kind of backup serves both, and no tool of a matching version is needed. */

const ROWS_AT_ONCE = 500;

/** Replaces the rows of an SQLite file with a consistent view of PostgreSQL's. @throws if their schemas are of different versions */
export const copyFromPostgres = async (url: string, path: string): Promise<void> => {
  using file = openFile(path);
  const snapshot = await snapshotOfPostgres(url);
  try {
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
        insert.run(
          columns.map((name) => (typeof (row[name] as unknown) === 'boolean' ? Number(row[name]) : row[name])),
        );
    }
    file.exec('COMMIT');
  } finally {
    await snapshot.close();
  }
};

/** Replaces the rows of a PostgreSQL database with those of an SQLite file of the same version, all or none. */
export const copyToPostgres = (path: string, url: string): Promise<void> =>
  connected(url, async (client) => {
    using file = openFile(path);
    const tables = tablesIn(file);
    await client.query(
      `BEGIN; SET LOCAL statement_timeout TO 0; TRUNCATE ${tables.map((table) => `"${table}"`).join(', ')}`,
    );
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
  });

/** Whether a process of the service is connected. */
export const isInUse = (url: string): Promise<boolean> =>
  connected(url, async (client) => {
    const others = `SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'umpire' AND pid <> pg_backend_pid()`;
    return (await client.query(others)).rows.length > 0;
  });

/** PostgreSQL cannot store a NUL, which the output of a host may contain. */
const asJson = (rows: readonly PlainRow[]): string =>
  JSON.stringify(rows, (_, value: unknown) => (typeof value === 'string' ? value.replaceAll('\0', '\uFFFD') : value));

const connected = async <T>(url: string, work: (client: Client) => Promise<T>): Promise<T> => {
  const client = new Client(url).on('error', () => undefined);
  await client.connect();
  try {
    return await work(client);
  } finally {
    await client.end();
  }
};
