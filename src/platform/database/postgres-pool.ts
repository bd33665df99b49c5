import { Client, DatabaseError, Pool, type PoolConfig } from 'pg';

export type { Pool, PoolClient, QueryResultRow } from 'pg';

/** How long the server may take for a statement, except in a migration. */
export const STATEMENT_MS = 30_000;

/** Limits and configures each new connection. These are statements, because PgBouncer refuses such settings as startup parameters. */
export const sessionWith = (...settings: readonly string[]): PoolConfig => ({
  verify: (client, done) => {
    const statements = [`statement_timeout TO ${STATEMENT_MS}`, ...settings].map((setting) => `SET ${setting}`);
    client.query(statements.join('; ')).then(() => done(), done);
  },
});

/** Whether a pooler lets clients take turns on one server connection, so that a session's settings and `LISTEN` do not work. */
export const sharesSessions = async (url: string): Promise<boolean> => {
  await using opened = new AsyncDisposableStack();
  const backends = new Set<unknown>();
  const clients = [new Client(url), new Client(url)];
  for (const client of clients) {
    await client.on('error', () => undefined).connect();
    opened.defer(() => client.end());
  }
  for (const client of clients)
    backends.add((await client.query<{ pid: number }>('SELECT pg_backend_pid() AS pid')).rows[0]?.pid);
  return backends.size < clients.length;
};

/** Connections to the service's PostgreSQL beside TypeORM's, for a library that keeps tables of its own. */
export const openPool = (url: string, options: PoolConfig): Pool => {
  const pool = new Pool({
    connectionString: url,
    application_name: 'umpire',
    keepAlive: true,
    allowExitOnIdle: true,
    ...options,
  });
  // An `error` event without a listener ends the process. When a connection breaks, the statement on it fails as well, and says so.
  pool.on('error', () => undefined);
  pool.on('connect', (client) => client.on('error', () => undefined));
  return pool;
};

/** The SQLSTATE with which the server refused a statement, or null when the server did not answer. */
export const sqlStateOf = (failure: unknown): string | null =>
  failure instanceof DatabaseError ? (failure.code ?? null) : null;
