import Sqlite from 'better-sqlite3';
import { types, type CustomTypesConfig } from 'pg';
import type { PlainRow } from './rows.ts';
import { connectToTables } from './postgres-schema.ts';

/** A consistent, read-only view of all tables, even while a service is writing. */
export interface Snapshot {
  /** The rows one after another, however many there are. */
  rows<Row extends PlainRow>(sql: string): Iterable<Row> | AsyncIterable<Row>;
  close(): Promise<void>;
}

/** @throws if the file is missing or is not a SQLite database */
export const snapshotOfFile = (path: string): Snapshot => {
  const database = new Sqlite(path, { readonly: true, fileMustExist: true });
  database.exec('BEGIN');
  return {
    rows: <Row extends PlainRow>(sql: string) => database.prepare(sql).iterate() as Iterable<Row>,
    close: () => Promise.resolve(void database.close()),
  };
};

const AT_ONCE = 1_000;

/** Returns 64-bit integers as numbers, like SQLite. Ours are only counts and times. */
const asNumbers: CustomTypesConfig = {
  getTypeParser: (oid, format) =>
    oid === types.builtins.INT8 ? Number : (types.getTypeParser(oid, format) as (text: string) => unknown),
};

/** @param url as in `DATABASE_URL` @throws SchemaUnclear, or if the database cannot be reached */
export const snapshotOfPostgres = async (url: string): Promise<Snapshot> => {
  const client = await connectToTables(url, { types: asNumbers });
  await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY');
  return {
    rows: async function* <Row extends PlainRow>(sql: string) {
      await client.query(`DECLARE all_rows NO SCROLL CURSOR FOR ${sql}`);
      for (let isMore = true; isMore;) {
        const { rows } = await client.query<Row>(`FETCH ${AT_ONCE} FROM all_rows`);
        yield* rows;
        isMore = rows.length === AT_ONCE;
      }
      await client.query('CLOSE all_rows');
    },
    close: () => client.end(),
  };
};
