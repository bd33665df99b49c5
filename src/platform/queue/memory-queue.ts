import { AsyncLocalStorage } from 'node:async_hooks';
import { fail, succeed, type Result } from '../../kernel/finding.ts';
import { SystemClock } from '../clock/clock.ts';
import { ManagedQueue, unavailable, phaseOf, type QueueReport, type WorkCounts } from './queue.ts';
import { WorkRunner, type Woken } from './work-runner.ts';

/** The longest time that a Node timer can wait. */
const LONGEST_MS = 2 ** 31 - 1;

/** How many ids begin in one turn of the event loop, so that a burst does not hold up everything else. */
const STARTED_AT_ONCE = 20;

interface Delayed {
  readonly dueAt: number;
  readonly timer: NodeJS.Timeout;
}

interface Schedule {
  readonly everyMs: number;
  timer: NodeJS.Timeout;
}

/** The ids of one name in memory. Its timers do not keep the process alive. */
class MemoryLine {
  readonly #name: string;
  /** In order of arrival; true where only schedules woke the id. */
  readonly #waiting = new Map<string, boolean>();
  readonly #delayed = new Map<string, Delayed>();
  readonly #schedules = new Map<string, Schedule>();
  #process: ((woken: Woken) => Promise<void>) | null = null;
  #places = 0;
  #active = 0;
  #isTurnSet = false;
  #isStopped = false;

  constructor(name: string) {
    this.#name = name;
  }

  /** Begins to process ids, so many at once. */
  start(concurrency: number, process: (woken: Woken) => Promise<void>): void {
    this.#places = concurrency;
    // Work must not inherit the request or the database transaction in which it was woken.
    this.#process = AsyncLocalStorage.bind(process);
    this.#setTurn();
  }

  /** Begins nothing more, and forgets what is woken from now on. */
  stop(): void {
    this.#isStopped = true;
    for (const { timer } of [...this.#delayed.values(), ...this.#schedules.values()]) clearTimeout(timer);
  }

  wake(id: string, delayMs: number): void {
    if (this.#isStopped) return;
    if (delayMs <= 0) return this.#add(id, false);
    const dueAt = performance.now() + delayMs;
    const standing = this.#delayed.get(id);
    if (standing !== undefined && standing.dueAt <= dueAt) return;
    clearTimeout(standing?.timer);
    const wakeNow = (): void => {
      this.#delayed.delete(id);
      this.#add(id, false);
    };
    this.#delayed.set(id, { dueAt, timer: setTimeout(wakeNow, Math.min(delayMs, LONGEST_MS)).unref() });
  }

  every(id: string, everyMs: number): void {
    if (this.#isStopped || this.#schedules.get(id)?.everyMs === everyMs) return;
    this.cancel(id);
    const beat = (): void => this.#add(id, true);
    const begin = (): void => {
      schedule.timer = setInterval(beat, everyMs).unref();
      beat();
    };
    // By the time of day, so that a process that takes a schedule over keeps its rhythm.
    const firstInMs = everyMs - ((new SystemClock().now() - phaseOf(id, everyMs)) % everyMs);
    const schedule: Schedule = { everyMs, timer: setTimeout(begin, firstInMs).unref() };
    this.#schedules.set(id, schedule);
  }

  cancel(id: string): void {
    clearTimeout(this.#schedules.get(id)?.timer);
    this.#schedules.delete(id);
  }

  counts(): WorkCounts {
    const delayed = this.#delayed.size + this.#schedules.size;
    return { name: this.#name, waiting: this.#waiting.size, delayed, active: this.#active };
  }

  #add(id: string, beat: boolean): void {
    this.#waiting.set(id, beat && (this.#waiting.get(id) ?? true));
    this.#setTurn();
  }

  #setTurn(): void {
    const process = this.#process;
    if (this.#isTurnSet || process === null || this.#waiting.size === 0 || this.#active >= this.#places) return;
    this.#isTurnSet = true;
    setImmediate(() => {
      this.#isTurnSet = false;
      if (!this.#isStopped) this.#takeTurn(process);
    });
  }

  #takeTurn(process: (woken: Woken) => Promise<void>): void {
    let places = Math.min(STARTED_AT_ONCE, this.#places - this.#active);
    for (const [id, beat] of this.#waiting) {
      if (places-- <= 0) break;
      this.#waiting.delete(id);
      this.#active += 1;
      void process({ id, beat }).finally(() => {
        this.#active -= 1;
        this.#setTurn();
      });
    }
    this.#setTurn();
  }
}

/** The queue of a process that works alone. It ends with the process; the sweep at the next start wakes what is unfinished. */
export class MemoryQueue extends ManagedQueue {
  readonly #runner: WorkRunner;
  readonly #lines = new Map<string, MemoryLine>();
  #isClosed = false;

  constructor(report: QueueReport) {
    super();
    this.#runner = new WorkRunner(this, report);
  }

  start(): void {
    for (const processor of this.processors.values())
      this.#line(processor.name).start(processor.concurrency, (woken) => this.#runner.run(processor, woken));
  }

  async stop(boundMs: number): Promise<void> {
    for (const line of this.#lines.values()) line.stop();
    this.#runner.stop();
    await this.#runner.settle(boundMs);
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return Promise.resolve();
  }

  wake(name: string, id: string, { delayMs = 0 }: { readonly delayMs?: number } = {}): Promise<Result<void>> {
    return this.#answer('wake', () => this.#line(name).wake(id, delayMs));
  }

  every(name: string, id: string, everyMs: number): Promise<Result<void>> {
    return this.#answer('every', () => this.#line(name).every(id, everyMs));
  }

  cancel(name: string, id: string): Promise<Result<void>> {
    return this.#answer('cancel', () => this.#line(name).cancel(id));
  }

  ping(): Promise<Result<void>> {
    return this.#answer('ping', () => undefined);
  }

  counts(): Promise<Result<readonly WorkCounts[]>> {
    return this.#answer('counts', () => {
      for (const name of this.processors.keys()) this.#line(name);
      return [...this.#lines.values()].map((line) => line.counts());
    });
  }

  #answer<T>(operation: string, answer: () => T): Promise<Result<T>> {
    const result = this.#isClosed ? fail(unavailable(operation, 'the queue is closed')) : succeed(answer());
    return Promise.resolve(result);
  }

  #line(name: string): MemoryLine {
    return this.#lines.getOrInsertComputed(name, () => new MemoryLine(name));
  }
}

/** The queue for work that must stay in this process, because it uses the connections that this process keeps open. */
export class LocalQueue extends MemoryQueue {}
