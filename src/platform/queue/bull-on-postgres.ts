import {
  assertSchemaCompatibility,
  DEFAULT_SCHEMA,
  LATEST_SCHEMA_VERSION,
  PostgresConnection,
  PostgresQueueBackend,
  runMigrations,
  SchemaMigrationRequiredError,
  type BackendFactory,
} from 'bullmq';
import { openPool, sqlStateOf, type Pool, type PoolClient } from '../database/postgres-pool.ts';
import { bullOn, type Bull } from './bull.ts';
import { BullmqPool } from './bullmq-pool.ts';

/** Connections for commands. Each worker takes one more, on which it listens. */
const CONNECTIONS = 5;

/** How long a command may wait for a connection. Its caller does not wait as long (`ask`). */
const CONNECT_MS = 10_000;

/** How long the server may take for a statement; a migration of the queue's tables takes a second or two. */
const STATEMENT_MS = 30_000;

/** Commits do not wait for the disk. A server crash may lose the last wakes, but the journal repeats them. */
const SESSION = `SET search_path TO ${DEFAULT_SCHEMA}; SET synchronous_commit TO off`;

/** SQLSTATE insufficient_privilege. */
const FORBIDDEN = '42501';

/** The database user may not create the schema that holds the queue. */
export class QueueSchemaForbidden extends Error {}

/**
 * The queue in PostgreSQL, in a schema of BullMQ's own, which is brought up to date first.
 * @throws QueueSchemaForbidden, or what the database throws when it cannot be reached
 */
export const bullOnPostgres = async (url: string): Promise<Bull> => {
  const pool = openPool(url, {
    max: CONNECTIONS,
    connectionTimeoutMillis: CONNECT_MS,
    statement_timeout: STATEMENT_MS,
    // A server that hangs does not end a statement itself.
    query_timeout: STATEMENT_MS + CONNECT_MS,
    // Runs for each new connection. An `options` parameter in the URL would override the same setting in `options` here.
    verify: (client, done) => {
      client.query(SESSION).then(() => done(), done);
    },
  });
  // Every queue and worker listens for its errors.
  pool.setMaxListeners(0);
  await migrate(pool);
  const connection = new BullmqPool(pool);
  const factory: BackendFactory = (name, options) =>
    new PostgresQueueBackend(new MigratedConnection(connection), name, { ...options, connection });
  const { queue, worker } = bullOn(factory, { producer: {}, worker: {} });
  return {
    queue,
    worker: (name, processor, options) => {
      pool.options.max += 1;
      return worker(name, processor, options);
    },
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
const migrate = async (pool: Pool): Promise<void> => {
  const client = await pool.connect();
  try {
    // BullMQ's migrations begin with CREATE SCHEMA, which needs a privilege even where the schema exists.
    if ((await versionOf(client)) < LATEST_SCHEMA_VERSION) await runMigrations(client);
  } catch (failure) {
    throw sqlStateOf(failure) === FORBIDDEN ? new QueueSchemaForbidden(await privilegeNeeded(client)) : failure;
  } finally {
    client.release();
  }
};

const versionOf = async (client: PoolClient): Promise<number> => {
  try {
    return await assertSchemaCompatibility(client);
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
    `The queue needs the schema "${DEFAULT_SCHEMA}" in the database, and the database user may not create it. ` +
    `Run "${rows[0]?.grant ?? ''}" as the database's owner, or set REDIS_URL.`
  );
};
