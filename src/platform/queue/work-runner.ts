import { error, info, warning, type Finding } from '../../kernel/finding.ts';
import { withinMs } from '../clock/within.ts';
import { messageOf, type QueueReport, type WorkOutcome, type WorkProcessor, type WorkQueue } from './queue.ts';

/** One id that is to be processed, and whether a schedule woke it. */
export interface Woken {
  readonly id: string;
  readonly beat: boolean;
}

interface Running {
  readonly abort: AbortController;
  wokenAgain: boolean;
}

/** Calls the processors, never twice at once for one id. */
export class WorkRunner {
  readonly #queue: WorkQueue;
  readonly #report: QueueReport;
  readonly #running = new Map<string, Running>();
  #stopping: Finding | null = null;
  #idle: (() => void) | null = null;

  constructor(queue: WorkQueue, report: QueueReport) {
    this.#queue = queue;
    this.#report = report;
  }

  get isStopping(): boolean {
    return this.#stopping !== null;
  }

  get isIdle(): boolean {
    return this.#running.size === 0;
  }

  /**
   * Processes one id, or notes that an id in process was woken again. Never rejects.
   * @param lost aborted when the queue has lost its lock on this work
   */
  async run(processor: WorkProcessor, { id, beat }: Woken, lost?: AbortSignal): Promise<void> {
    const key = `${processor.name} ${id}`;
    const current = this.#running.get(key);
    if (current !== undefined) {
      current.wokenAgain ||= !beat;
      return;
    }
    const running: Running = { abort: new AbortController(), wokenAgain: false };
    lost?.addEventListener('abort', () => running.abort.abort(warning('lock_lost', processor.name)), { once: true });
    this.#running.set(key, running);
    const outcome = await this.#process(processor, { id, beat }, running);
    this.#running.delete(key);
    // The store still has this job, so a crash before the next wake repeats the work instead of losing it. Where the store has
    // lost the job (FLUSHALL), nobody else would finish the work.
    if (running.wokenAgain || lost?.aborted === true) await this.#wake(processor, id, 0);
    if (outcome !== 'done') await this.#wake(processor, id, outcome.againInMs);
    if (this.isIdle) this.#idle?.();
  }

  /** Asks running work to end. */
  stop(): void {
    this.#stopping = info('stopping', 'queue');
    for (const { abort } of this.#running.values()) abort.abort(this.#stopping);
  }

  /** Waits until nothing runs, `boundMs` at most. */
  async settle(boundMs: number): Promise<void> {
    if (this.isIdle) return;
    const idle = new Promise<void>((resolve) => (this.#idle = resolve));
    await withinMs(boundMs, idle).catch(() => {
      const ids = [...this.#running.keys()];
      this.#report(warning('work_abandoned', 'queue', { ids }));
    });
  }

  async #process(processor: WorkProcessor, { id, beat }: Woken, running: Running): Promise<WorkOutcome> {
    const { signal } = running.abort;
    try {
      let outcome = await processor.process(id, { beat, signal });
      while (running.wokenAgain && !signal.aborted) {
        running.wokenAgain = false;
        outcome = await processor.process(id, { beat: false, signal });
      }
      return outcome;
    } catch (failure) {
      this.#report(error('work_failed', processor.name, { id, reason: messageOf(failure) }));
      return 'done';
    }
  }

  async #wake({ name }: WorkProcessor, id: string, delayMs: number): Promise<void> {
    const woken = await this.#queue.wake(name, id, { delayMs });
    if (!woken.ok) woken.findings.forEach(this.#report);
  }
}
