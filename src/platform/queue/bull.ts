import { Queue, Worker, type BackendFactory, type ConnectionOptions, type IQueueBackend, type Processor } from 'bullmq';
import type { WorkerOptions } from 'bullmq';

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
