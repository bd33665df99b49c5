import { Injectable, Logger, type BeforeApplicationShutdown, type OnApplicationBootstrap } from '@nestjs/common';
import { hasElapsed } from '../kernel/clock-change.ts';
import { Clock, instant, MINUTE_MS, SECOND_MS, type Instant } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { ReportSchedules } from '../reports/report-schedules.ts';
import { StoredTimesStore, TOLERANCE_MS } from './stored-times.store.ts';

/** 1 January 2026. A clock that shows an earlier time is the one that is wrong, as after a boot with an empty battery. */
const EARLIEST = instant(1_767_225_600_000);

/**
 * Corrects the times that were stored while a clock was ahead, as `STORED_TIMES` says. It does so at the start, within a second when this
 * process's clock is set back, and every minute for other processes. Each role stores times, so each runs it.
 */
@Injectable()
export class WatchClock implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly log = new Logger('clock');
  private readonly repeat: Repeat;
  /** The latest time that the clock has shown since the last correction. */
  private latest = instant(0);
  private checkedAt: Instant | null = null;

  constructor(
    private readonly database: Database,
    private readonly times: StoredTimesStore,
    private readonly reportSchedules: ReportSchedules,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('correct-times', () => this.run());
  }

  async onApplicationBootstrap(): Promise<void> {
    await this.repeat.now();
    this.repeat.start();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.repeat.stop();
  }

  private async run(): Promise<void> {
    const now = this.clock.now();
    if (now < EARLIEST) return;
    if (now > this.latest) this.latest = now;
    const setBackMs = this.latest - now > TOLERANCE_MS ? this.latest - now : 0;
    if (setBackMs === 0 && this.checkedAt !== null && !hasElapsed(this.checkedAt, MINUTE_MS, now)) return;
    const aheadMs = Math.max(setBackMs, await this.times.aheadMs(this.database.read, now));
    // If the clock has jumped during the check, the result means nothing.
    if (Math.abs(this.clock.now() - now) > TOLERANCE_MS) return;
    if (aheadMs > 0 || this.checkedAt === null) await this.correct(aheadMs);
    await this.reportSchedules.replan();
    this.latest = now;
    this.checkedAt = now;
  }

  private async correct(aheadMs: number): Promise<void> {
    await this.database.write(async (tx) => {
      const now = this.clock.now();
      if (aheadMs > 0) await this.times.moveBack(tx, now, aheadMs);
      await this.times.resetDerived(tx, now);
    });
    if (aheadMs === 0) return;
    const seconds = Math.round(aheadMs / SECOND_MS);
    this.log.warn(
      `a clock was at least ${seconds} s ahead, so planned work was moved back. If this repeats, check NTP on each machine that runs Umpire`,
    );
  }
}
