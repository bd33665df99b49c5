import { Client, DatabaseError, Pool, type ClientConfig, type QueryResult, type PoolConfig } from 'pg';

/** How long the server may take for a statement, except in a migration. */
export const STATEMENT_MS = 30_000;

/** What each transaction of a client runs with. */
export interface TransactionSettings {
  /** Where tables are looked up and created; null for the search path that is configured for the user. */
  readonly schema: string | null;
  /** 0 for no limit. */
  readonly statementMs: number;
  /** Whether a commit waits for the disk, as far as the server is configured to. */
  readonly isDurable: boolean;
}

type Callback = (failure: unknown, result?: QueryResult) => void;
type Send = (text: string, values?: unknown[]) => Promise<QueryResult>;

const BEGINS = /^(BEGIN|START TRANSACTION)\b/i;
const ENDS = /^(COMMIT|ROLLBACK)$/i;

export const quoted = (identifier: string): string => `"${identifier.replaceAll('"', '""')}"`;

/** `DEFAULT` is the value with which the server connection began, whatever a client has set on it since. */
const statementsOf = ({ schema, statementMs, isDurable }: TransactionSettings): string =>
  [
    // Unless they are listed, temporary tables come first, and those would be another client's.
    `SET LOCAL search_path TO ${schema === null ? 'DEFAULT' : `${quoted(schema)}, pg_temp`}`,
    `SET LOCAL statement_timeout TO ${statementMs}`,
    `SET LOCAL synchronous_commit TO ${isDurable ? 'DEFAULT' : 'off'}`,
  ].join('; ');

/**
 * The only way to PostgreSQL. A pooler may run each transaction on another server connection, which other clients use in between. So
 * nothing is stored in a session or expected from one: each transaction begins with its own settings, and a single statement gets a
 * transaction of its own.
 */
export const clientWith = (settings: TransactionSettings): new (config?: ClientConfig) => Client =>
  class extends Client {
    readonly #send: Send = super.query.bind(this);
    readonly #settings = statementsOf(settings);
    #isInTransaction = false;

    constructor(config: ClientConfig = {}) {
      // In pipeline mode a statement and the transaction around it take one round trip. A pool's config hides its password from a spread.
      super({ ...config, password: config.password, pipeline: true });
      // An `error` event without a listener ends the process. When a connection breaks, the statement on it fails as well, and says so.
      this.on('error', () => undefined);
      // Of the many forms of `query`, this is the one that TypeORM, BullMQ and the pool use.
      Object.assign(this, {
        query: (text: string, values?: unknown[], done?: Callback): Promise<QueryResult> | undefined => {
          const answer = this.#run(text, values);
          if (!done) return answer;
          answer.then((result) => done(undefined, result), done);
          return undefined;
        },
      });
    }

    #run(text: string, values?: unknown[]): Promise<QueryResult> {
      if (BEGINS.test(text)) return this.#begin(text);
      if (!this.#isInTransaction) return this.#runAlone(text, values);
      if (ENDS.test(text)) this.#isInTransaction = false;
      return this.#send(text, values);
    }

    #begin(text: string): Promise<QueryResult> {
      this.#isInTransaction = true;
      return this.#send(`${text}; ${this.#settings}`);
    }

    /** After a failure, COMMIT rolls back. */
    async #runAlone(text: string, values?: unknown[]): Promise<QueryResult> {
      const sent = [this.#send(`BEGIN; ${this.#settings}`), this.#send(text, values), this.#send('COMMIT')] as const;
      await Promise.allSettled(sent);
      const [, result] = await Promise.all(sent);
      return result;
    }
  };

/** Connects one client, for work that needs no pool. */
export const connect = async (
  config: ClientConfig,
  settings: TransactionSettings,
): Promise<Client & AsyncDisposable> => {
  const client = new (clientWith(settings))(config);
  await client.connect();
  return Object.assign(client, { [Symbol.asyncDispose]: () => client.end() });
};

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
