import { hasElapsed } from '../../kernel/clock-change.ts';
import { warning } from '../../kernel/finding.ts';
import type { Clock } from '../../kernel/time.ts';
import { messageOf, type QueueReport } from './queue.ts';

/** While the store is down, its clients report an error at every attempt. */
const QUIET_MS = 60_000;

/** Reports the first error of each part of the queue, then at most one a minute, with the number of those left out. */
export class Complaints {
  readonly #report: QueueReport;
  readonly #clock: Clock;
  readonly #since = new Map<string, { at: number; keptBack: number }>();

  constructor(report: QueueReport, clock: Clock) {
    this.#report = report;
    this.#clock = clock;
  }

  /** Takes every `error` event of a queue or worker: without a listener, one would end the process. */
  hear(part: string, failure: unknown): void {
    const now = this.#clock.now();
    const last = this.#since.get(part);
    if (last !== undefined && !hasElapsed(last.at, QUIET_MS, now)) {
      last.keptBack += 1;
      return;
    }
    const keptBack = last?.keptBack ?? 0;
    this.#since.set(part, { at: now, keptBack: 0 });
    this.#report(warning('queue_trouble', part, { reason: messageOf(failure), keptBack }));
  }
}
