import { Worker } from 'node:worker_threads';
import { endThread } from './end-thread.ts';
import type { Bound } from './prepared.ts';
import type { Answer, Question, Result } from './reading-thread.ts';

const WORKER = new URL(`./reading-thread.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`, import.meta.url);

/** Hands statements to one reading thread, which starts with the first of them. */
export class Reader {
  private readonly file: string;
  private readonly onFailure: () => void;
  private readonly waiting = new Map<number, PromiseWithResolvers<Result>>();
  private worker: Worker | null = null;
  private asked = 0;

  constructor(file: string, onFailure: () => void) {
    this.file = file;
    this.onFailure = onFailure;
  }

  /** Starts the thread ahead of its first statement, because that takes longer than most of them. */
  prepare(): void {
    if (!this.worker) this.thread().unref();
  }

  /** @throws SQLite's error, or if the thread failed */
  read(sql: string, values: readonly Bound[]): Promise<Result> {
    const answer = Promise.withResolvers<Result>();
    const number = ++this.asked;
    this.waiting.set(number, answer);
    const thread = this.thread();
    // A pending read keeps the process alive, like any other read.
    thread.ref();
    thread.postMessage({ number, sql, values } satisfies Question);
    return answer.promise;
  }

  /** Finishes pending reads, and resolves once the thread has closed the file. */
  async stop(): Promise<void> {
    if (this.worker) await endThread(this.worker);
  }

  private thread(): Worker {
    if (this.worker) return this.worker;
    const worker = new Worker(WORKER, { workerData: { file: this.file } });
    worker.on('message', (answer: Answer) => this.hear(answer));
    worker.on('error', (failure: Error) => this.giveUp(worker, failure));
    worker.on('exit', () => this.giveUp(worker, new Error('the reading thread ended')));
    this.worker = worker;
    return worker;
  }

  private hear(answer: Answer): void {
    const waiting = this.waiting.get(answer.number);
    this.waiting.delete(answer.number);
    if (this.waiting.size === 0) this.worker?.unref();
    if ('rows' in answer) waiting?.resolve(answer);
    else waiting?.reject(new Error(answer.failure));
  }

  /** A failing thread reports twice, and the next one may already run by then. */
  private giveUp(worker: Worker, failure: Error): void {
    if (this.worker !== worker) return;
    const left = [...this.waiting.values()];
    this.waiting.clear();
    this.worker = null;
    this.onFailure();
    for (const { reject } of left) reject(failure);
  }
}
