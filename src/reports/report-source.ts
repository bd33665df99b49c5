import { error, type Finding } from '../kernel/finding.ts';
import type { Session } from '../platform/database/database.ts';
import type { Body, ReportFrame } from './rules/document.ts';
import { writtenCount } from './rules/formats.ts';
import { MAX_ROWS } from './rules/report-document.ts';
import type { Words } from './rules/words/words.ts';
import type { Scope } from '../kernel/scope.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';

/** The report cannot be created, whatever is tried. Users see the finding. */
export class ReportFailure extends Error {
  constructor(readonly finding: Finding) {
    super(finding.message);
  }
}

/** Current names by id. What was deleted is shown by its id. */
export interface Names {
  cluster(id: string | null): string;
  arbiter(id: string | null): string;
  /** Empty for the MSP. */
  customer(id: string | null): string;
  /** The cluster of a job or, without one, its arbiter. */
  subject(job: { readonly clusterId: string | null; readonly arbiterId: string }): string;
  /** The address of a node (its name if that address is shared or behind a route), or the name of an arbiter. */
  host(id: string | null): string;
  /** The name of the node that is the subject of a finding. */
  node(clusterId: string, subject: string): string;
}

/** What a report is about, and what every source needs to gather its data. */
export interface ReportQuestion {
  readonly session: Session;
  readonly names: Names;
  readonly scope: Scope;
  readonly frame: Omit<ReportFrame, 'checkpoint'>;
  readonly words: Words;
  readonly pace: Pace;
}

/** Gathers the data for one kind of report. */
export interface ReportSource {
  gather(question: ReportQuestion): Promise<Body>;
}

/** Keeps long work from blocking the thread, using too much memory or delaying a shutdown. */
export class Pace {
  private readonly yielder = new EventLoopYielder();
  private rows = 0;

  constructor(private readonly signal: AbortSignal) {}

  /** Await this before each piece of work. @throws the reason of the abort signal */
  async between(): Promise<void> {
    this.signal.throwIfAborted();
    await this.yielder.yieldIfDue();
  }

  /** Counts rows in memory. @throws ReportFailure when there are too many */
  take(rows: number): void {
    this.rows += rows;
    if (this.rows > MAX_ROWS) throw new ReportFailure(tooLarge(`${writtenCount(MAX_ROWS, 'en')} rows`));
  }

  /**
   * Iterates over rows that are read in pieces.
   * @param read returns the rows after the given one, or none at the end
   */
  async *walk<T>(read: (after: T | null) => Promise<readonly T[]>): AsyncGenerator<T> {
    let last: T | null = null;
    for (;;) {
      await this.between();
      const rows: readonly T[] = await read(last);
      if (rows.length === 0) return;
      yield* rows;
      last = rows.at(-1) ?? null;
    }
  }
}

export const tooLarge = (bound: string): Finding => error('report_too_large', 'report', { bound });
