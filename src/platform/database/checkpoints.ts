import { stat } from 'node:fs/promises';
import { Worker } from 'node:worker_threads';
import { SECOND_MS } from '../../kernel/time.ts';
import { endThread } from './end-thread.ts';

const CHECK_EVERY_MS = SECOND_MS;
/** SQLite's own measure: a thousand pages of 4 KiB (sqlite.org/wal.html, "Automatic Checkpoint"). */
const WORTH_BYTES = 4_096_000;
/** A restarted log keeps its file up to this size, because overwriting a file takes half as long as extending it. */
export const KEPT_BYTES = 12 * WORTH_BYTES;

/** If the thread fails, the writer itself runs a checkpoint at this many pages. */
export const BACKSTOP_PAGES = 16_000;

const WORKER = new URL(`./checkpoint-worker.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`, import.meta.url);

/**
 * Copies committed data from SQLite's log into the database, in a separate thread. By default the commit that fills the log does this, and
 * blocks the thread that answers requests for up to 0.2 s (measured with 10,000 clusters). A passive checkpoint blocks nobody.
 */
export class Checkpoints {
  private readonly file: string;
  private worker: Worker | null = null;
  private isRunning = false;
  private isStopped = false;
  private readonly timer: NodeJS.Timeout;

  /** @param file the database, open in WAL mode */
  constructor(file: string) {
    this.file = file;
    this.timer = setInterval(() => void this.check(), CHECK_EVERY_MS).unref();
  }

  /** Resolves once the thread has closed the file. */
  async stop(): Promise<void> {
    this.isStopped = true;
    clearInterval(this.timer);
    const { worker } = this;
    if (!worker) return;
    this.worker = null;
    await endThread(worker);
  }

  private async check(): Promise<void> {
    if (this.isRunning) return;
    const log = await stat(`${this.file}-wal`).catch(() => null);
    // A thread that starts now would open a file that is being closed.
    if (this.isStopped || log === null || log.size < WORTH_BYTES) return;
    this.isRunning = true;
    this.thread().postMessage('checkpoint');
  }

  /** Small installations never fill the log and never start this thread. */
  private thread(): Worker {
    if (this.worker) return this.worker;
    const worker = new Worker(WORKER, { workerData: { file: this.file } });
    worker.unref();
    worker.on('message', () => (this.isRunning = false));
    // The next check starts another thread.
    worker.on('error', () => {
      this.worker = null;
      this.isRunning = false;
    });
    this.worker = worker;
    return worker;
  }
}
