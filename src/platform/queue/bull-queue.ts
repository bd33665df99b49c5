import { WaitingError, type Job } from 'bullmq';
import { succeed, type Result } from '../../kernel/finding.ts';
import type { Clock } from '../../kernel/time.ts';
import { withinMs } from '../clock/within.ts';
import { ask, Complaints, type Bull, type BullQueue, type Payload, type BullWorker } from './bull.ts';
import { ManagedQueue, type QueueReport, type WorkCounts, type WorkProcessor } from './queue.ts';
import { Schedules } from './schedules.ts';
import { WorkRunner } from './work-runner.ts';

export interface BullQueueParts {
  readonly bull: Bull;
  readonly clock: Clock;
  readonly report: QueueReport;
  /** For tests: how soon a dead worker is noticed, and how often schedules are checked. */
  readonly timings?: Readonly<Record<'lockMs' | 'stalledCheckMs' | 'scheduleCheckMs', number>>;
}

/** The queue that is asked when only the store's health matters. Nobody works on it. */
const PROBE = 'probe';

/** How long closing the connections of one producer or worker may take. */
const CLOSE_MS = 3_000;

/** How long a worker may be silent before its work is given to another one; BullMQ renews the lock after half of it. */
const LOCK_MS = 30_000;

/** How often dead workers' work is looked for. A crash is noticed within lock and two intervals. */
const STALLED_CHECK_MS = 15_000;

/** The journal counts attempts and freezes a job that fails too often; the queue only wakes it. PostgreSQL takes no more. */
const NO_LIMIT = 2 ** 31 - 1;

/** The pause after a command that failed because the store was down; BullMQ's own 15 s would outlast a shutdown. */
const RETRY_MS = 1_000;

/** The port on BullMQ, for processes that share their work: a BullMQ queue for each name, and a worker where this process works. */
export class BullWorkQueue extends ManagedQueue {
  readonly #bull: Bull;
  readonly #clock: Clock;
  readonly #complaints: Complaints;
  readonly #schedules: Schedules;
  readonly #runner: WorkRunner;
  readonly #timings: BullQueueParts['timings'];
  readonly #workers: BullWorker[] = [];
  readonly #queues = new Map<string, BullQueue>();

  constructor({ bull, clock, report, timings }: BullQueueParts) {
    super();
    this.#bull = bull;
    this.#clock = clock;
    this.#complaints = new Complaints(report, clock);
    this.#schedules = new Schedules(() => this.#empty(), timings?.scheduleCheckMs);
    this.#runner = new WorkRunner(this, report);
    this.#timings = timings;
  }

  start(): void {
    for (const processor of this.processors.values()) {
      this.#startWorker(processor);
      // A process that dies while it empties a queue leaves it paused.
      void this.#ask(processor.name, 'start', (queue) => queue.resume());
    }
  }

  async stop(boundMs: number): Promise<void> {
    this.#schedules.stop();
    this.#runner.stop();
    await Promise.all(this.#workers.map((worker) => worker.pause(true)));
    await this.#runner.settle(boundMs);
  }

  async close(): Promise<void> {
    this.#bull.giveUp();
    // Work that still runs is left. Another worker takes it over when its lock expires.
    const force = !this.#runner.isIdle;
    await Promise.all(
      this.#workers.map((worker) => withinMs(CLOSE_MS, worker.close(force)).catch(() => worker.abandon())),
    );
    await Promise.allSettled([...this.#queues.values()].map((queue) => withinMs(CLOSE_MS, queue.close())));
    await withinMs(CLOSE_MS, this.#bull.close()).catch(() => undefined);
  }

  wake(name: string, id: string, options: { readonly delayMs?: number } = {}): Promise<Result<void>> {
    const delayMs = Math.max(0, Math.round(options.delayMs ?? 0));
    return this.#ask(name, 'wake', async (queue) => {
      if (delayMs === 0) await add(queue, { id, beat: false, dueAt: 0 }, { slot: 'now', delayMs });
      else await this.#wakeLater(queue, id, delayMs);
    });
  }

  every(name: string, id: string, everyMs: number): Promise<Result<void>> {
    return this.#schedules.set(this.#queue(name), id, everyMs);
  }

  cancel(name: string, id: string): Promise<Result<void>> {
    return this.#schedules.remove(this.#queue(name), id);
  }

  ping(): Promise<Result<void>> {
    return this.#ask(PROBE, 'ping', async (queue) => void (await queue.isPaused()));
  }

  async counts(): Promise<Result<readonly WorkCounts[]>> {
    const all = await Promise.all(this.#names().map((name) => this.#ask(name, 'counts', countsOf)));
    return all.find((one) => !one.ok) ?? succeed(all.filter((one) => one.ok).map(({ value }) => value));
  }

  #startWorker(processor: WorkProcessor): void {
    // BullMQ passes a signal only to a function with three parameters.
    const take = async (job: Job<Payload, void>, token?: string, lost?: AbortSignal): Promise<void> => {
      if (!this.#runner.isStopping) return this.#runner.run(processor, job.data, lost);
      await job.moveToWait(token);
      throw new WaitingError();
    };
    const worker = this.#bull.worker(processor.name, take, {
      concurrency: processor.concurrency,
      lockDuration: this.#timings?.lockMs ?? LOCK_MS,
      stalledInterval: this.#timings?.stalledCheckMs ?? STALLED_CHECK_MS,
      runRetryDelay: RETRY_MS,
      maxStalledCount: NO_LIMIT,
    });
    worker.on('error', (failure) => this.#complaints.hear(`worker ${processor.name}`, failure));
    worker.on('lockRenewalFailed', (jobIds) => jobIds.forEach((jobId) => worker.cancelJob(jobId)));
    this.#workers.push(worker);
  }

  /**
   * Discards all that the store has. After the clock was set back, its schedules, delays and locks would all wait for the future, and
   * none of it matters: the journal repeats the wakes.
   */
  async #empty(): Promise<boolean> {
    const empty = (queue: BullQueue): Promise<void> => queue.obliterate({ force: true }).finally(() => queue.resume());
    const answers = await Promise.all(this.#names().map((name) => this.#ask(name, 'empty', empty)));
    return answers.every(({ ok }) => ok);
  }

  #names(): string[] {
    return [...new Set([...this.processors.keys(), ...this.#queues.keys()])].filter((name) => name !== PROBE);
  }

  /** The earliest delayed wake wins, so an existing one may be brought forward. */
  async #wakeLater(queue: BullQueue, id: string, delayMs: number): Promise<void> {
    const dueAt = this.#clock.now() + delayMs;
    const jobId = await add(queue, { id, beat: false, dueAt }, { slot: 'later', delayMs });
    const standing = await queue.getJob(jobId);
    if (standing === undefined || standing.data.dueAt <= dueAt) return;
    // If the job begins at this very moment, its delay can no longer change, and need not.
    await standing.changeDelay(delayMs).then(
      () => standing.updateData({ ...standing.data, dueAt }),
      () => undefined,
    );
  }

  #ask<T>(name: string, operation: string, question: (queue: BullQueue) => Promise<T>): Promise<Result<T>> {
    const queue = this.#queue(name);
    return ask(operation, queue, () => question(queue));
  }

  #queue(name: string): BullQueue {
    return this.#queues.getOrInsertComputed(name, () =>
      this.#bull.queue(name).on('error', (failure) => this.#complaints.hear('queue', failure)),
    );
  }
}

/**
 * Adds a job unless one for the same id and slot is waiting. If one is being processed, this one follows it (BullMQ's
 * `keepLastIfActive`). Immediate and delayed wakes have a slot each, so that neither hides the other.
 * @returns the id of the new or already waiting job
 */
const add = async (
  queue: BullQueue,
  payload: Payload,
  { slot, delayMs }: { slot: 'now' | 'later'; delayMs: number },
): Promise<string> => {
  const job = await queue.add(queue.name, payload, {
    delay: delayMs,
    // The journal decides on retries, so the queue keeps nothing that has ended.
    attempts: 1,
    removeOnComplete: true,
    removeOnFail: true,
    deduplication: { id: `${slot}:${payload.id}`, keepLastIfActive: true },
  });
  return job.id ?? '';
};

const countsOf = async (queue: BullQueue): Promise<WorkCounts> => {
  const counts = await queue.getJobCounts('waiting', 'prioritized', 'delayed', 'active');
  const { waiting = 0, prioritized = 0, delayed = 0, active = 0 } = counts;
  return { name: queue.name, waiting: waiting + prioritized, delayed, active };
};
