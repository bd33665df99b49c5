import { fail, succeed, type Result } from '../../kernel/finding.ts';
import { ManagedQueue, unavailable, type QueueReport, type WorkCounts } from './queue.ts';
import { MemoryLine } from './memory-line.ts';
import { WorkRunner } from './work-runner.ts';

/** The queue of a process that works alone. It ends with the process; the sweep at the next start wakes what is unfinished. */
export class MemoryQueue extends ManagedQueue {
  readonly #runner: WorkRunner;
  readonly #lines = new Map<string, MemoryLine>();
  #isClosed = false;

  constructor(report: QueueReport) {
    super();
    this.#runner = new WorkRunner({ report, wake: (name, id, delayMs) => this.wake(name, id, { delayMs }) });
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
    const known = this.#lines.get(name);
    if (known !== undefined) return known;
    const line = new MemoryLine(name);
    this.#lines.set(name, line);
    return line;
  }
}

/** The queue for work that must stay in this process, because it uses the connections that this process keeps open. */
export class LocalQueue extends MemoryQueue {}
