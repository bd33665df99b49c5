import { mkdirSync } from 'node:fs';
import type Sqlite from 'better-sqlite3';
import { DataSource, MigrationExecutor, type MigrationInterface, type QueryRunner, type EntitySchema } from 'typeorm';
import type { PostgresDriver } from 'typeorm/driver/postgres/PostgresDriver.js';
import { Database, type DataSources } from './database.ts';
import { sqliteFileIn } from './sqlite-file.ts';
import { defineLatestTime, type TimesInMemory } from './latest-time.ts';
import { clientWith, STATEMENT_MS } from './postgres-client.ts';
import { findSchema } from './postgres-schema.ts';
import { NoConnection } from './trouble.ts';

interface Migration extends MigrationInterface {
  /** Why the database cannot be migrated, and what to do. It is asked before any migration runs, so it sees any earlier schema. */
  obstacle?(runner: QueryRunner): Promise<string | null>;
}

/** The database is as it was, so the version that wrote it can still open it. */
export class MigrationRefused extends Error {}

/** A long backup or a large transaction makes SQLite's log grow. Afterwards it shrinks to this size, about twice its usual one. */
const KEPT_LOG_BYTES = 8_000_000;

/** Each connection would keep 16 MB of pages, which the system's cache has too. */
const CACHE_KIB = 4000;

/** For a new connection to PostgreSQL or a free one of the pool. Shorter than the time limit of `umpire check`. */
const CONNECT_MS = 20_000;
/** A server that works has ended the statement by itself before this. */
const ANSWER_MS = STATEMENT_MS + 5_000;

export interface DatabaseOptions {
  /** `postgres://…`, or null for SQLite in the data directory. */
  readonly url: string | null;
  readonly dataDirectory: string;
  readonly entities: readonly EntitySchema[];
  readonly migrations: readonly (new () => unknown)[];
}

/** Opens the database and migrates its schema. @throws MigrationRefused, SchemaUnclear, or the database's error */
export const openDatabase = async (options: DatabaseOptions): Promise<Database> => {
  const sources = options.url === null ? await openSqlite(options) : await openPostgres(options, options.url);
  return new Database(sources);
};

const schema = ({ entities, migrations }: DatabaseOptions) => ({
  entities: [...entities],
  migrations: [...migrations],
  migrationsTransactionMode: 'each' as const,
});

const refuseObstacles = async (source: DataSource, runner: QueryRunner): Promise<void> => {
  for (const { instance } of await new MigrationExecutor(source, runner).getPendingMigrations()) {
    const obstacle = await (instance as Migration).obstacle?.(runner);
    if (obstacle) throw new MigrationRefused(obstacle);
  }
};

const openSqlite = async (options: DatabaseOptions): Promise<DataSources> => {
  mkdirSync(options.dataDirectory, { recursive: true, mode: 0o700 });
  const database = sqliteFileIn(options.dataDirectory);
  const timesInMemory: TimesInMemory = new Map();
  const writer = new DataSource({
    ...schema(options),
    type: 'better-sqlite3',
    database,
    prepareDatabase: (connection: Sqlite.Database) => {
      defineLatestTime(connection, timesInMemory);
      connection.pragma('journal_mode = WAL');
      // WAL's default, NORMAL, can lose acknowledged commits in a power cut.
      connection.pragma('synchronous = FULL');
      connection.pragma('foreign_keys = ON');
      // Deleted data is overwritten, so a copy of the file reveals nothing that the tables do not.
      connection.pragma('secure_delete = ON');
      connection.pragma(`journal_size_limit = ${KEPT_LOG_BYTES}`);
    },
  });
  await writer.initialize();
  try {
    await refuseObstacles(writer, writer.createQueryRunner());
    await writer.runMigrations();
  } catch (thrown) {
    await writer.destroy();
    throw thrown;
  }
  // Each savepoint's journal would be a temporary file. Not earlier, because a migration may sort a whole table.
  await writer.query('PRAGMA temp_store = MEMORY');
  // From here on, `SharedCommit` waits for locks.
  await writer.query('PRAGMA busy_timeout = 0');
  const reader = new DataSource({
    ...schema(options),
    type: 'better-sqlite3',
    database,
    readonly: true,
    prepareDatabase: (connection: Sqlite.Database) => defineLatestTime(connection, timesInMemory),
  });
  await reader.initialize();
  for (const source of [writer, reader]) await source.query(`PRAGMA cache_size = -${CACHE_KIB}`);
  return { writer, reader, oneWriter: true, timesInMemory };
};

const openPostgres = async (options: DatabaseOptions, url: string): Promise<DataSources> => {
  const Client = clientWith({ schema: await findSchema(url), statementMs: STATEMENT_MS, isDurable: true });
  const open = (entities: DatabaseOptions['entities'], limits: object): Promise<DataSource> => {
    const extra = { max: 10, application_name: 'umpire', Client, connectionTimeoutMillis: CONNECT_MS, ...limits };
    return new DataSource({ ...schema({ ...options, entities }), type: 'postgres', url, extra }).initialize();
  };
  // A migration may take any time, so it has its own connection.
  const migrating = await open([], {});
  await migrateAlone(migrating).finally(() => migrating.destroy());
  const writer = await open(options.entities, { query_timeout: ANSWER_MS });
  markFailuresToConnect(writer.driver as PostgresDriver);
  return { writer, reader: writer, oneWriter: false };
};

/** TypeORM passes on the error of the socket, which could be that of any other connection. */
const markFailuresToConnect = (driver: PostgresDriver): void => {
  const obtain = driver.obtainMasterConnection.bind(driver);
  driver.obtainMasterConnection = () => obtain().catch((cause: Error) => Promise.reject(new NoConnection(cause)));
};

/**
 * Several processes may start at once. An advisory lock lets one migrate while the others wait, however long that takes. All of it is one
 * transaction, so that it also works through a pooler that lends connections by the transaction.
 */
const migrateAlone = (source: DataSource): Promise<void> =>
  source.transaction(async (manager) => {
    const UMPIRE_MIGRATIONS = 0x756d7069; // "umpi"
    await manager.query('SET LOCAL statement_timeout TO 0; SET LOCAL lock_timeout TO 0');
    await manager.query('SELECT pg_advisory_xact_lock($1)', [UMPIRE_MIGRATIONS]);
    const runner = manager.queryRunner as QueryRunner;
    await refuseObstacles(source, runner);
    const executor = new MigrationExecutor(source, runner);
    executor.transaction = 'none';
    await executor.executePendingMigrations();
  });
