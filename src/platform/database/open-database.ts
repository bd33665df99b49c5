import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type Sqlite from 'better-sqlite3';
import { DataSource, type DataSourceOptions, type EntityTarget, type MixedList, type ObjectLiteral } from 'typeorm';
import { BACKSTOP_PAGES, Checkpoints } from './checkpoints.ts';
import { Database, type DataSources } from './database.ts';
import { ReadsAside } from './reads-aside.ts';

type Entities = readonly EntityTarget<ObjectLiteral>[];
type Migrations = readonly (new () => unknown)[];

export interface DatabaseOptions {
  /** `postgres://…`, or null for SQLite in the data directory. */
  readonly url: string | null;
  readonly dataDirectory: string;
  readonly entities: Entities;
  readonly migrations: Migrations;
}

/** Opens the database and migrates its schema. */
export const openDatabase = async (options: DatabaseOptions): Promise<Database> => {
  const sources = options.url === null ? await openSqlite(options) : await openPostgres(options, options.url);
  return new Database(sources);
};

const schema = (
  options: DatabaseOptions,
): Pick<DataSourceOptions, 'entities' | 'migrations' | 'migrationsTransactionMode'> => ({
  entities: options.entities as unknown as MixedList<string>,
  migrations: options.migrations as unknown as MixedList<string>,
  migrationsTransactionMode: 'each',
});

const openSqlite = async (options: DatabaseOptions): Promise<DataSources> => {
  mkdirSync(options.dataDirectory, { recursive: true, mode: 0o700 });
  const database = join(options.dataDirectory, 'umpire.sqlite');
  const writer = new DataSource({
    ...schema(options),
    type: 'better-sqlite3',
    database,
    prepareDatabase: (connection: Sqlite.Database) => {
      connection.pragma('journal_mode = WAL');
      // WAL's default, NORMAL, can lose acknowledged commits in a power cut.
      connection.pragma('synchronous = FULL');
      connection.pragma('foreign_keys = ON');
      // Deleted data is overwritten, so a copy of the file reveals nothing that the tables do not.
      connection.pragma('secure_delete = ON');
      connection.pragma(`wal_autocheckpoint = ${BACKSTOP_PAGES}`);
    },
  });
  await writer.initialize();
  await writer.runMigrations();
  const reader = new DataSource({ ...schema(options), type: 'better-sqlite3', database, readonly: true });
  await reader.initialize();
  return { writer, reader, oneWriter: true, checkpoints: new Checkpoints(database), aside: new ReadsAside(database) };
};

const openPostgres = async (options: DatabaseOptions, url: string): Promise<DataSources> => {
  const writer = new DataSource({
    ...schema(options),
    type: 'postgres',
    url,
    extra: { max: 10, statement_timeout: 30_000, application_name: 'umpire' },
  });
  await writer.initialize();
  await migrateAlone(writer);
  return { writer, reader: writer, oneWriter: false };
};

/** Several processes may start at once. An advisory lock lets one migrate while the others wait. */
const migrateAlone = async (source: DataSource): Promise<void> => {
  const UMPIRE_MIGRATIONS = 0x756d7069; // "umpi"
  const runner = source.createQueryRunner();
  await runner.connect();
  try {
    await runner.query('SELECT pg_advisory_lock($1)', [UMPIRE_MIGRATIONS]);
    await source.runMigrations();
  } finally {
    await runner.query('SELECT pg_advisory_unlock($1)', [UMPIRE_MIGRATIONS]);
    await runner.release();
  }
};
