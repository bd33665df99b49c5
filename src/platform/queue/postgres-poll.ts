import { setTimeout as wait } from 'node:timers/promises';
import { PostgresQueueBackend, type PgPool, type PostgresConnection, type QueueBaseOptions } from 'bullmq';
import { SystemClock } from '../clock/clock.ts';

/** The longest that due work waits for an idle worker. */
const IDLE_MS = 1_000;

/** The same for a while after this process has added work. */
const BUSY_MS = 100;
const BUSY_FOR_MS = 2_000;

/** The pause after the database did not answer. */
const RETRY_MS = 1_000;

/** BullMQ's `has_waiting_job` and `next_delay`, for all queues at once. BullMQ dates delayed jobs by the clock of the process. */
const WITH_WORK = `SELECT idle.name FROM unnest($1::text[]) AS idle (name)
  WHERE EXISTS (SELECT 1 FROM job WHERE queue = idle.name AND state = 'waiting') OR next_delay(idle.name) <= $2`;

/** Asks for all idle workers of a process which queues have work. */
export class WorkPoll {
  readonly #pool: PgPool;
  readonly #idle = new Map<() => void, string>();
  #isRunning = false;
  #busyUntil = 0;

  constructor(pool: PgPool) {
    this.#pool = pool;
  }

  expectWork(): void {
    this.#busyUntil = performance.now() + BUSY_FOR_MS;
  }

  /** Resolves when the queue has work, or the signal is aborted. */
  untilWork(name: string, signal: AbortSignal): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const end = (): void => {
      this.#idle.delete(end);
      signal.removeEventListener('abort', end);
      resolve();
    };
    signal.addEventListener('abort', end);
    this.#idle.set(end, name);
    if (signal.aborted) end();
    if (!this.#isRunning) void this.#run();
    return promise;
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    while (this.#idle.size > 0) {
      await this.#pause();
      // The pool reports its failures itself.
      if (this.#idle.size > 0) await this.#ask().catch(() => wait(RETRY_MS, undefined, { ref: false }));
    }
    this.#isRunning = false;
  }

  async #pause(): Promise<void> {
    const until = performance.now() + IDLE_MS;
    do await wait(BUSY_MS);
    while (performance.now() < until && performance.now() > this.#busyUntil && this.#idle.size > 0);
  }

  async #ask(): Promise<void> {
    const { rows } = await this.#pool.query<{ name: string }>(WITH_WORK, [
      [...this.#idle.values()],
      new SystemClock().now(),
    ]);
    for (const [end, name] of this.#idle) if (rows.some((row) => row.name === name)) end();
  }
}

/** BullMQ's backend, with workers that poll. Its own would LISTEN, which needs a session. */
export class PollingBackend extends PostgresQueueBackend {
  readonly #poll: WorkPoll;
  #waiting = new AbortController();

  constructor(connection: PostgresConnection, name: string, options: QueueBaseOptions, poll: WorkPoll) {
    super(connection, name, { ...options, connection: connection.pool });
    this.#poll = poll;
  }

  override addJob(...job: Parameters<PostgresQueueBackend['addJob']>): Promise<string> {
    this.#poll.expectWork();
    return super.addJob(...job);
  }

  /** The worker then asks for its next job. No timeout is needed, because the poll also sees delayed jobs fall due. */
  override async waitForJob(): Promise<null> {
    await this.#poll.untilWork(this.queueName, this.#waiting.signal);
    return null;
  }

  override disconnectBlocking(): Promise<void> {
    this.#waiting.abort();
    return Promise.resolve();
  }

  override reconnectBlocking(): Promise<void> {
    if (this.#waiting.signal.aborted) this.#waiting = new AbortController();
    return Promise.resolve();
  }

  override close(force?: boolean): Promise<void> {
    this.#waiting.abort();
    return super.close(force);
  }

  override disconnect(): Promise<void> {
    this.#waiting.abort();
    return super.disconnect();
  }
}
