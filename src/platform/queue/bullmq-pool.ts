import type { EventEmitter } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import type { PgPool, PgPoolClient, PgQueryResult } from 'bullmq';
import { sqlStateOf, type Pool, type QueryResultRow } from '../database/postgres-pool.ts';
import { messageOf } from './queue.ts';

/** The SQLSTATE with which BullMQ's own functions refuse something; BullMQ translates it. */
const BULLMQ_REFUSES = 'BM001';

/** The pause before a worker that could not connect may try again. BullMQ's own is a tenth of a second. */
const RECONNECT_MS = 1_000;

/**
 * Lets BullMQ survive an unreachable PostgreSQL. Its workers pause and retry only after `ECONNREFUSED` (`isNotConnectionError`), which a
 * lost connection to PostgreSQL seldom is. After any other error they ask again without a pause.
 */
export class BullmqPool implements PgPool {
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
