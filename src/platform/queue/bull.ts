import {
  Queue,
  Worker,
  type BackendFactory,
  type ConnectionOptions,
  type IQueueBackend,
  type Processor,
  type WorkerOptions,
} from 'bullmq';
import { fail, succeed, warning, type Result } from '../../kernel/finding.ts';
import { withinMs } from '../clock/within.ts';
import { hasElapsed } from '../../kernel/clock-change.ts';
import type { Clock } from '../../kernel/time.ts';
import { messageOf, unavailable, type QueueReport } from './queue.ts';

/** All that a job of the queue carries. */
export interface Payload {
  readonly id: string;
  /** Made by a schedule, not by a wake. */
  readonly beat: boolean;
  /** When a delayed wake is due, in milliseconds since 1970; 0 for any other. */
  readonly dueAt: number;
}

export type BullQueue = Queue<Payload, void, string, Payload, void, string, IQueueBackend>;

/** A worker that can be abandoned when its store does not answer: renewing its locks would keep the process alive. */
export class BullWorker extends Worker<Payload, void, string, IQueueBackend> {
  abandon(): Promise<void> {
    return this.lockManager.close();
  }
}

/** BullMQ on one of its stores. */
export interface Bull {
  queue(name: string): BullQueue;
  worker(name: string, processor: Processor<Payload, void>, options: Omit<WorkerOptions, 'connection'>): BullWorker;
  /** Stops waiting for a store that is down. Call it before closing queues and workers. */
  giveUp(): void;
  /** Closes the connections to the store. Call it after closing queues and workers. */
  close(): Promise<void>;
}

/** Only people who debug the queue read its events: a short tail is enough. */
const EVENTS_KEPT = 1_000;

/** Makes queues and workers on a store. */
export const bullOn = (
  factory: BackendFactory,
  connections: Record<'producer' | 'worker', ConnectionOptions>,
): Pick<Bull, 'queue' | 'worker'> => ({
  queue: (name) => {
    const streams = { events: { maxLen: EVENTS_KEPT } };
    // A queue asks Redis for its version once. If Redis hangs at that moment, the queue would never work again.
    return new Queue(name, { connection: connections.producer, streams, skipVersionCheck: true }, factory);
  },
  worker: (name, processor, options) =>
    new BullWorker(name, processor, { ...options, connection: connections.worker }, factory),
});

/** How long the queue may take to answer; a little more than a connection attempt. */
const ANSWER_MS = 2_500;

/** @returns the queue's answer, or a finding when there was none in time */
export const ask = async <T>(operation: string, store: BullQueue, question: () => Promise<T>): Promise<Result<T>> => {
  try {
    // A command to a store that was never reached would run much later, when nobody wants it any more.
    await withinMs(ANSWER_MS, store.waitUntilReady());
    return succeed(await withinMs(ANSWER_MS, question()));
  } catch (failure) {
    return fail(unavailable(operation, messageOf(failure)));
  }
};

/** While the store is down, its clients report an error at every attempt. */
const QUIET_MS = 60_000;

/** Reports the first error of each part of the queue, then at most one a minute, with the number of those left out. */
export class Complaints {
  readonly #report: QueueReport;
  readonly #clock: Clock;
  readonly #since = new Map<string, { at: number; keptBack: number }>();

  constructor(report: QueueReport, clock: Clock) {
    this.#report = report;
    this.#clock = clock;
  }

  /** Takes every `error` event of a queue or worker: without a listener, one would end the process. */
  hear(part: string, failure: unknown): void {
    const now = this.#clock.now();
    const last = this.#since.get(part);
    if (last !== undefined && !hasElapsed(last.at, QUIET_MS, now)) {
      last.keptBack += 1;
      return;
    }
    const keptBack = last?.keptBack ?? 0;
    this.#since.set(part, { at: now, keptBack: 0 });
    this.#report(warning('queue_trouble', part, { reason: messageOf(failure), keptBack }));
  }
}
