import { types, type CustomTypesConfig } from 'pg';
import type { Config } from '../config/config.ts';
import type { PlainRow } from './rows.ts';
import { connectToTables } from './postgres-schema.ts';
import { sqliteFileIn } from './sqlite-file.ts';
import Sqlite from 'better-sqlite3';

/** A consistent, read-only view of all tables, even while a service is writing. */
export interface Snapshot extends AsyncDisposable {
  /** The rows one after another, however many there are. */
  rows<Row extends PlainRow>(sql: string): Iterable<Row> | AsyncIterable<Row>;
}

/** @throws if the file is missing or is not a SQLite database */
export const snapshotOfFile = (path: string): Snapshot => {
  const database = new Sqlite(path, { readonly: true, fileMustExist: true });
  database.exec('BEGIN');
  return {
    rows: <Row extends PlainRow>(sql: string) => database.prepare(sql).iterate() as Iterable<Row>,
    [Symbol.asyncDispose]: () => Promise.resolve(void database.close()),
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
    [Symbol.asyncDispose]: () => client.end(),
  };
};

/** Of the database that these settings name. */
export const snapshotOf = async (place: Pick<Config, 'dataDirectory' | 'databaseUrl'>): Promise<Snapshot> =>
  place.databaseUrl === null
    ? snapshotOfFile(sqliteFileIn(place.dataDirectory))
    : await snapshotOfPostgres(place.databaseUrl);
