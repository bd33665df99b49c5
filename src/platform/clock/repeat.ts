import type { Logger } from '@nestjs/common';
import type { Evidence } from './evidence.ts';

/** A run may also have been long because it waited for the database. */
const LONGEST_PAUSE_MS = 15_000;

export interface RepeatedWork {
  /** null if this process leaves the work to others. */
  readonly everyMs: number | null;
  /** The largest part of the time that the runs may take, between 0 and 1. After a long run, some are left out. */
  readonly maxShare?: number;
  /** Names the work in error logs. */
  readonly what: string;
  readonly log: Logger;
  /** Only if alarms need this work. */
  readonly evidence?: Evidence | undefined;
  /** One run. The signal is aborted when the service stops. */
  readonly run: (signal: AbortSignal) => Promise<void>;
}

/**
 * Does some work every so often, never twice at once, until it is stopped. A run that fails is logged, and the next one starts as usual.
 * Runs that fall due while one is under way are left out.
 */
export class Repeat {
  private readonly stopping = new AbortController();
  private timer: NodeJS.Timeout | null = null;
  private current: Promise<void> | null = null;
  private pausedUntil = 0;
  private isRunComplete = true;

  constructor(private readonly work: RepeatedWork) {}

  get runsHere(): boolean {
    return this.work.everyMs !== null;
  }

  get isFailing(): boolean {
    return this.work.evidence?.isFailing ?? false;
  }

  start(): void {
    const { everyMs } = this.work;
    if (everyMs !== null && !this.stopping.signal.aborted)
      this.timer ??= setInterval(() => void this.runIfDue(), everyMs);
  }

  private async runIfDue(): Promise<void> {
    const begunAt = performance.now();
    if (this.current !== null || begunAt < this.pausedUntil) return;
    await this.now();
    const { maxShare = 1 } = this.work;
    const endedAt = performance.now();
    this.pausedUntil = Math.min(begunAt + (endedAt - begunAt) / maxShare, endedAt + LONGEST_PAUSE_MS);
  }

  /** Runs it now, or waits for the run that is under way. Never rejects. */
  now(): Promise<void> {
    if (this.stopping.signal.aborted) return Promise.resolve();
    this.current ??= this.runOnce().finally(() => (this.current = null));
    return this.current;
  }

  private async runOnce(): Promise<void> {
    this.isRunComplete = true;
    try {
      await this.work.run(this.stopping.signal);
    } catch (thrown) {
      this.logFailure(thrown);
    }
    if (this.isRunComplete) this.work.evidence?.noteSuccess();
  }

  /** A run that leaves out its work says so, or it would hide the failures of the other runs. */
  noteSkipped(): void {
    this.isRunComplete = false;
    this.work.evidence?.noteActivity();
  }

  /** Runs it now, or after the run that is under way, which may have missed what has just changed. Never rejects. */
  async again(): Promise<void> {
    await this.current;
    await this.now();
  }

  /** The same, unless this process leaves the work to others. */
  async wake(): Promise<void> {
    if (this.runsHere) await this.again();
  }

  /** Logs a failure that does not end the run. Once the service is stopping, failures are to be expected. */
  logFailure(thrown: unknown): void {
    if (this.stopping.signal.aborted) return;
    this.isRunComplete = false;
    this.work.evidence?.noteFailure();
    this.work.log.error(thrown instanceof Error ? thrown : new Error(`${this.work.what} failed`));
  }

  /** Starts no further run, and waits for the one that is under way. */
  async stop(): Promise<void> {
    if (this.timer !== null) clearInterval(this.timer);
    this.stopping.abort();
    await this.current;
  }

  /** Processes the items in concurrent batches until the service stops. A failure does not affect the other items. */
  async each<T>(items: readonly T[], sideBySide: number, run: (item: T) => Promise<void>): Promise<void> {
    for (let from = 0; from < items.length && !this.stopping.signal.aborted; from += sideBySide) {
      const outcomes = await Promise.allSettled(items.slice(from, from + sideBySide).map(run));
      for (const outcome of outcomes) if (outcome.status === 'rejected') this.logFailure(outcome.reason);
      this.work.evidence?.noteActivity();
    }
  }
}
