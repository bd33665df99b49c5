import { Worker } from 'node:worker_threads';
import type { Find } from './slice.ts';
import type { Task, Report } from './worker.ts';

/** No input takes even a hundredth of this time, so a reader that reaches it has hung. */
const HANGS_MS = 60_000;
/** A worker's heap limit: ten times its normal use, so that a reader that leaks memory crashes it. */
const HEAP_MB = 768;

/** The outcome of a task: its duration, or why it never finished. */
export type Outcome =
  | { readonly kind: 'done'; readonly ms: number; readonly understood: number }
  | { readonly kind: 'lost'; readonly why: string; readonly index: number };

/** A worker thread and its progress. It runs one task at a time. */
export class FuzzThread {
  readonly #at = new SharedArrayBuffer(4);
  #worker: Worker | null = null;

  /**
   * Runs a task, starting a new thread if the last one died.
   * @param onFind called for each find
   */
  async run(task: Task, onFind: (find: Find) => void): Promise<Outcome> {
    const worker = (this.#worker ??= this.#spawn());
    const { promise, resolve } = Promise.withResolvers<Outcome>();
    const lost = (why: string): void => resolve({ kind: 'lost', why, index: this.index });
    const onMessage = (report: Report): void => (report.kind === 'find' ? onFind(report.find) : resolve(report));
    const onError = (failure: Error): void => lost(failure.message);
    worker.on('message', onMessage).on('error', onError);
    const watch = this.#watch(() => lost(`no answer within ${HANGS_MS / 1_000} s`));
    worker.postMessage(task);
    const outcome = await promise;
    clearInterval(watch);
    worker.off('message', onMessage).off('error', onError);
    if (outcome.kind === 'lost') await this.end();
    return outcome;
  }

  /** The index of the input being processed. */
  get index(): number {
    return Atomics.load(new Int32Array(this.#at), 0);
  }

  async end(): Promise<void> {
    const worker = this.#worker;
    this.#worker = null;
    await worker?.terminate();
  }

  #spawn(): Worker {
    const worker = new Worker(new URL('./worker.ts', import.meta.url), {
      workerData: { at: this.#at },
      resourceLimits: { maxOldGenerationSizeMb: HEAP_MB },
    });
    // In addition to the task's own listener, so that a worker that dies between tasks does not end the run.
    worker.on('error', () => (this.#worker = null));
    return worker;
  }

  #watch(hangs: () => void): NodeJS.Timeout {
    let last = -1;
    return setInterval(() => {
      if (this.index === last) hangs();
      last = this.index;
    }, HANGS_MS);
  }
}
