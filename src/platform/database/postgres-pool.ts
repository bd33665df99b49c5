import { DatabaseError, Pool, type PoolConfig } from 'pg';
import { clientWith, type TransactionSettings } from './postgres-client.ts';

export type { Pool, PoolClient, QueryResultRow } from 'pg';

/** Connections to the service's PostgreSQL beside TypeORM's, for a library that keeps tables of its own. */
export const openPool = (url: string, settings: TransactionSettings, options: PoolConfig): Pool => {
  const pool = new Pool({
    connectionString: url,
    application_name: 'umpire',
    keepAlive: true,
    allowExitOnIdle: true,
    Client: clientWith(settings),
    ...options,
  });
  // An `error` event without a listener ends the process.
  pool.on('error', () => undefined);
  return pool;
};

/** The SQLSTATE with which the server refused a statement, or null when the server did not answer. */
export const sqlStateOf = (failure: unknown): string | null =>
  failure instanceof DatabaseError ? (failure.code ?? null) : null;
