import { WaitingError, type Job } from 'bullmq';
import { withinMs } from '../clock/within.ts';
import type { Bull, BullWorker, Payload } from './bull.ts';
import type { Complaints } from './complaints.ts';
import type { WorkProcessor } from './queue.ts';
import type { WorkRunner } from './work-runner.ts';

/** How long a worker may be silent before its work is given to another one; BullMQ renews the lock after half of it. */
const LOCK_MS = 30_000;

/** How often dead workers' work is looked for. A crash is noticed within lock and two intervals. */
const STALLED_CHECK_MS = 15_000;

/** The journal counts attempts and freezes a job that fails too often; the queue only wakes it. PostgreSQL takes no more. */
const NO_LIMIT = 2 ** 31 - 1;

/** The pause after a command that failed because the store was down; BullMQ's own 15 s would outlast a shutdown. */
const RETRY_MS = 1_000;

/** How long closing one worker's connections may take. */
const CLOSE_MS = 3_000;

export interface WorkerTimings {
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
export class BullWorkers {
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
