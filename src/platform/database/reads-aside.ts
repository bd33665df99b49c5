import { Worker } from 'node:worker_threads';
import type { LongReads, Session } from './session.ts';
import { endThread } from './end-thread.ts';
import { plainRows, type PlainRow } from './plain-rows.ts';
import type { Bound } from './prepared.ts';
import type { Answer, Question } from './reading-thread.ts';

/** A read that takes this long blocks other requests noticeably. */
const LONG_MS = 3;

const WORKER = new URL(`./reading-thread.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`, import.meta.url);

/**
 * Runs long reads on SQLite in a separate thread. The driver is synchronous: reading the rows of 10,000 clusters would block the thread that
 * answers requests for 10 ms and more. Statements that have always been quick run in place, so small installations rarely start the thread.
 */
export class ReadsAside implements LongReads {
  private readonly file: string;
  private readonly long = new Set<string>();
  private readonly waiting = new Map<number, PromiseWithResolvers<unknown[]>>();
  private worker: Worker | null = null;
  private isStopped = false;
  private asked = 0;

  /** @param file the database, open in WAL mode, so that readers and writers do not block each other */
  constructor(file: string) {
    this.file = file;
  }

  /** Whether to read it here. Never after `stop`, because a new thread would open a file that is being closed. */
  isLong(sql: string): boolean {
    return !this.isStopped && this.long.has(sql);
  }

  took(sql: string, ms: number): void {
    if (ms >= LONG_MS) this.long.add(sql);
  }

  /** @throws SQLite's error, or if the thread failed; the next read then runs without it */
  read(sql: string, values: readonly Bound[]): Promise<unknown[]> {
    const answer = Promise.withResolvers<unknown[]>();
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
    this.isStopped = true;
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
    if ('rows' in answer) waiting?.resolve(answer.rows);
    else waiting?.reject(new Error(answer.failure));
  }

  /** A failing thread reports twice, and the next one may already run by then. */
  private giveUp(worker: Worker, failure: Error): void {
    if (this.worker !== worker) return;
    const left = [...this.waiting.values()];
    this.waiting.clear();
    this.long.clear();
    this.worker = null;
    for (const { reject } of left) reject(failure);
  }
}

/** Like `plainRows`, for statements that read rows of the whole fleet: once one was slow, it runs in a separate thread. */
export const rowsAside = async <Row extends PlainRow>(
  session: Session,
  sql: string,
  values: readonly Bound[],
): Promise<Row[]> => {
  const { aside } = session;
  if (aside?.isLong(sql)) return (await aside.read(sql, values)) as Row[];
  const begun = performance.now();
  const rows = await plainRows<Row>(session, sql, values);
  aside?.took(sql, performance.now() - begun);
  return rows;
};
