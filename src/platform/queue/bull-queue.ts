import { WaitingError, type Job } from 'bullmq';
import { succeed, type Result } from '../../kernel/finding.ts';
import type { Clock } from '../../kernel/time.ts';
import { withinMs } from '../clock/within.ts';
import type { Bull, BullQueue, Payload, BullWorker } from './bull.ts';
import { Complaints } from './complaints.ts';
import { ask, ManagedQueue, type QueueReport, type WorkCounts, type WorkProcessor } from './queue.ts';
import { Schedules } from './schedules.ts';
import { WorkRunner } from './work-runner.ts';

export interface BullQueueParts {
  readonly bull: Bull;
  readonly clock: Clock;
  readonly report: QueueReport;
  /** For tests: how soon a dead worker is noticed, and how often schedules are checked. */
  readonly timings?: WorkerTimings & { readonly scheduleCheckMs: number };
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

interface WorkerTimings {
  readonly lockMs: number;
  readonly stalledCheckMs: number;
}

interface WorkersParts {
  readonly bull: Bull;
  readonly runner: WorkRunner;
  readonly complaints: Complaints;
  readonly timings?: WorkerTimings | undefined;
}

/** BullMQ's workers, one for each name, which hand their jobs to the runner. */
class BullWorkers {
  readonly #parts: WorkersParts;
  readonly #workers: BullWorker[] = [];

  constructor(parts: WorkersParts) {
    this.#parts = parts;
  }

  /** Begins to take jobs for a processor. */
  start(processor: WorkProcessor): void {
    const { bull, complaints, timings } = this.#parts;
    const worker = bull.worker(
      processor.name,
      // BullMQ passes a signal only to a function with three parameters.
      (job, token, signal) => this.#take(processor, job, token, signal),
      {
        concurrency: processor.concurrency,
        lockDuration: timings?.lockMs ?? LOCK_MS,
        stalledInterval: timings?.stalledCheckMs ?? STALLED_CHECK_MS,
        runRetryDelay: RETRY_MS,
        maxStalledCount: NO_LIMIT,
      },
    );
    worker.on('error', (failure) => complaints.hear(`worker ${processor.name}`, failure));
    worker.on('lockRenewalFailed', (jobIds) => jobIds.forEach((jobId) => worker.cancelJob(jobId)));
    this.#workers.push(worker);
  }

  /** Takes no more jobs. */
  async pause(): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.pause(true)));
  }

  /** @param force whether to leave work that still runs; another worker takes it over when its lock expires */
  async close(force: boolean): Promise<void> {
    await Promise.all(
      this.#workers.map((worker) => withinMs(CLOSE_MS, worker.close(force)).catch(() => worker.abandon())),
    );
  }

  async #take(processor: WorkProcessor, job: Job<Payload, void>, token?: string, lost?: AbortSignal): Promise<void> {
    const { runner } = this.#parts;
    if (runner.isStopping) {
      await job.moveToWait(token);
      throw new WaitingError();
    }
    await runner.run(processor, job.data, lost);
  }
}

/** The port on BullMQ, for processes that share their work: a BullMQ queue for each name, and a worker where this process works. */
export class BullWorkQueue extends ManagedQueue {
  readonly #bull: Bull;
  readonly #clock: Clock;
  readonly #complaints: Complaints;
  readonly #schedules: Schedules;
  readonly #runner: WorkRunner;
  readonly #workers: BullWorkers;
  readonly #queues = new Map<string, BullQueue>();

  constructor({ bull, clock, report, timings }: BullQueueParts) {
    super();
    this.#bull = bull;
    this.#clock = clock;
    this.#complaints = new Complaints(report, clock);
    this.#schedules = new Schedules(() => this.#empty(), timings?.scheduleCheckMs);
    this.#runner = new WorkRunner({ report, wake: (name, id, delayMs) => this.wake(name, id, { delayMs }) });
    this.#workers = new BullWorkers({ bull, runner: this.#runner, complaints: this.#complaints, timings });
  }

  start(): void {
    for (const processor of this.processors.values()) {
      this.#workers.start(processor);
      // A process that dies while it empties a queue leaves it paused.
      void this.#ask(processor.name, 'start', (queue) => queue.resume());
    }
  }

  async stop(boundMs: number): Promise<void> {
    this.#schedules.stop();
    this.#runner.stop();
    await this.#workers.pause();
    await this.#runner.settle(boundMs);
  }

  async close(): Promise<void> {
    this.#bull.giveUp();
    await this.#workers.close(!this.#runner.isIdle);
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
    const counts: WorkCounts[] = [];
    for (const one of all) {
      if (!one.ok) return one;
      counts.push(one.value);
    }
    return succeed(counts);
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
    const known = this.#queues.get(name);
    if (known !== undefined) return known;
    const queue = this.#bull.queue(name);
    queue.on('error', (failure) => this.#complaints.hear('queue', failure));
    this.#queues.set(name, queue);
    return queue;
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
