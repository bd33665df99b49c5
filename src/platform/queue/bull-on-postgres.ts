import type { EventEmitter } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import {
  assertSchemaCompatibility,
  LATEST_SCHEMA_VERSION,
  PostgresConnection,
  runMigrations,
  SchemaMigrationRequiredError,
  type BackendFactory,
  type PgPool,
  type PgPoolClient,
  type PgQueryResult,
} from 'bullmq';
import {
  STATEMENT_MS,
  openPool,
  sqlStateOf,
  type TransactionSettings,
  type PoolClient,
  type Pool,
  type QueryResultRow,
} from '../database/postgres-client.ts';
import { QUEUE_SCHEMA } from '../database/postgres-schema.ts';
import { bullOn, type Bull } from './bull.ts';
import { PollingBackend, WorkPoll } from './postgres-poll.ts';
import { messageOf } from './queue.ts';

const CONNECTIONS = 5;

/** How long a command may wait for a connection. Its caller does not wait as long (`ask`). */
const CONNECT_MS = 10_000;

/** Commits do not wait for the disk. A server crash may lose the last wakes, but the journal repeats them. */
const SETTINGS: TransactionSettings = { schema: QUEUE_SCHEMA, statementMs: STATEMENT_MS, isDurable: false };

/** SQLSTATE insufficient_privilege. */
const FORBIDDEN = '42501';

/** The SQLSTATE with which BullMQ's own functions refuse something; BullMQ translates it. */
const BULLMQ_REFUSES = 'BM001';

/** The pause before a worker that could not connect may try again. BullMQ's own is a tenth of a second. */
const RECONNECT_MS = 1_000;

/**
 * Lets BullMQ survive an unreachable PostgreSQL. Its workers pause and retry only after `ECONNREFUSED` (`isNotConnectionError`), which a
 * lost connection to PostgreSQL seldom is. After any other error they ask again without a pause.
 */
class BullmqPool implements PgPool {
  readonly #pool: Pool;

  constructor(pool: Pool) {
    this.#pool = pool;
  }

  async query<R>(text: string, params?: readonly unknown[]): Promise<PgQueryResult<R>> {
    try {
      return await this.#pool.query<R & QueryResultRow>(text, params as unknown[]);
    } catch (failure) {
      throw sqlStateOf(failure) === BULLMQ_REFUSES ? failure : this.#toRetry(failure);
    }
  }

  async connect(): Promise<PgPoolClient> {
    try {
      return await this.#pool.connect();
    } catch (failure) {
      await wait(RECONNECT_MS, undefined, { ref: false });
      throw this.#toRetry(failure);
    }
  }

  end(): Promise<void> {
    return this.#pool.end();
  }

  on(event: string, listener: (subject: never) => void): this {
    (this.#pool as EventEmitter).on(event, listener as (...subjects: unknown[]) => void);
    return this;
  }

  removeAllListeners(event?: string): this {
    (this.#pool as EventEmitter).removeAllListeners(event);
    return this;
  }

  /** Reports the failure too, because BullMQ retries after `ECONNREFUSED` without a word. */
  #toRetry(failure: unknown): Error {
    const error = Object.assign(new Error(messageOf(failure), { cause: failure }), { code: 'ECONNREFUSED' });
    this.#pool.emit('error', error);
    return error;
  }
}

/** This database cannot hold the queue. The message says what to change. */
export class DatabaseUnfitForQueue extends Error {}

/**
 * The queue in PostgreSQL, in a schema of BullMQ's own, which is brought up to date first.
 * @throws DatabaseUnfitForQueue, or what the database throws when it cannot be reached
 */
export const bullOnPostgres = async (url: string): Promise<Bull> => {
  await migrate(url);
  const pool = openPool(url, SETTINGS, {
    max: CONNECTIONS,
    connectionTimeoutMillis: CONNECT_MS,
    // A server that hangs does not end a statement itself.
    query_timeout: STATEMENT_MS + CONNECT_MS,
  });
  // Every queue and worker listens for its errors.
  pool.setMaxListeners(0);
  const connection = new BullmqPool(pool);
  const poll = new WorkPoll(connection);
  const factory: BackendFactory = (name, options) =>
    new PollingBackend(new MigratedConnection(connection), name, options, poll);
  return {
    ...bullOn(factory, { producer: {}, worker: {} }),
    giveUp: () => undefined,
    close: () => pool.end(),
  };
};

/**
 * BullMQ checks the schema once for each queue and worker. If the server is down at that moment, they would remember the failure for ever,
 * and repeat it without a pause. The schema has been checked before.
 */
class MigratedConnection extends PostgresConnection {
  override waitUntilReady(): Promise<void> {
    return Promise.resolve();
  }
}

/** Several processes may start at once: BullMQ lets one of them migrate while the others wait. */
const migrate = async (url: string): Promise<void> => {
  const pool = openPool(url, { ...SETTINGS, statementMs: 0 }, { connectionTimeoutMillis: CONNECT_MS });
  const client = await pool.connect();
  try {
    // BullMQ's migrations begin with CREATE SCHEMA, which needs a privilege even where the schema exists.
    if ((await versionOf(client)) < LATEST_SCHEMA_VERSION) await runMigrations(client, QUEUE_SCHEMA);
  } catch (failure) {
    throw sqlStateOf(failure) === FORBIDDEN ? new DatabaseUnfitForQueue(await privilegeNeeded(client)) : failure;
  } finally {
    client.release();
    await pool.end();
  }
};

const versionOf = async (client: PoolClient): Promise<number> => {
  try {
    return await assertSchemaCompatibility(client, QUEUE_SCHEMA);
  } catch (failure) {
    if (failure instanceof SchemaMigrationRequiredError) return 0;
    throw failure;
  }
};

const privilegeNeeded = async (client: PoolClient): Promise<string> => {
  const { rows } = await client.query<{ grant: string }>(
    `SELECT format('GRANT CREATE ON DATABASE %I TO %I', current_database(), current_user) AS grant`,
  );
  return (
    `The queue needs the schema "${QUEUE_SCHEMA}" in the database, and the database user may not create it. ` +
    `Run "${rows[0]?.grant ?? ''}" as the database's owner, or set REDIS_URL.`
  );
};
