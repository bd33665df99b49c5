import { Inject, Injectable } from '@nestjs/common';
import { hasElapsed } from '../kernel/clock-change.ts';
import { Clock, SECOND_MS, type Instant } from '../kernel/time.ts';
import type { TimerName } from '../platform/clock/loop-registry.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import { ALERT_SOURCES, type AlertSource } from './alert-source.ts';
import { EvaluateSubject } from './evaluate-subject.ts';

const BATCH = 500;
/** On SQLite, subjects evaluated side by side share a commit. On PostgreSQL each takes a connection from everyone else. */
const SIDE_BY_SIDE = 8;
/** So that a single failure of a rare source does not stop the heartbeat. */
const RETRY_MS = 10 * SECOND_MS;

/** Evaluates the alert rules for every subject that is due, in each worker process. */
@Injectable()
export class WatchAlerts {
  constructor(
    @Inject(ALERT_SOURCES) sources: readonly AlertSource[],
    private readonly database: Database,
    private readonly evaluate: EvaluateSubject,
    private readonly clock: Clock,
    private readonly loops: Loops,
  ) {
    for (const source of sources) this.watch(source);
  }

  /** One loop for each source, so that a slow source does not hold up the others. */
  watch(source: AlertSource, name: TimerName = 'evaluate-alerts'): void {
    let last: Instant | null = null;
    const loop: Repeat = this.loops.add(name, async () => {
      const now = this.clock.now();
      const everyMs = loop.isFailing ? Math.min(source.everyMs, RETRY_MS) : source.everyMs;
      if (last !== null && !hasElapsed(last, everyMs, now)) return loop.noteSkipped();
      last = now;
      while (await this.evaluateBatch(source, loop));
    });
  }

  /** @returns whether more subjects may be due */
  private async evaluateBatch(source: AlertSource, loop: Repeat): Promise<boolean> {
    const subjects = await source.due(this.database.read, this.clock.now(), BATCH);
    const yielder = new EventLoopYielder();
    let evaluated = 0;
    for (let first = 0; first < subjects.length; first += SIDE_BY_SIDE) {
      // Once for all of them: subjects that began in different turns of the event loop would each get a commit of their own.
      await yielder.yieldIfDue();
      await loop.each(subjects.slice(first, first + SIDE_BY_SIDE), SIDE_BY_SIDE, async (subject) => {
        await this.evaluate.run(source, subject);
        evaluated += 1;
      });
    }
    // A subject that failed is still due and would come first again, so the next batch waits for the next run.
    return source.schedule !== undefined && evaluated >= BATCH;
  }
}
