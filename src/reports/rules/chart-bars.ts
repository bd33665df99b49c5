import type { Presence } from '../../votes/rules/vote-state.ts';
import type { Stretch } from '../../votes/rules/stretches.ts';
import { DAY_MS, type Instant, type Period } from '../../kernel/time.ts';

/** For longer periods each bar is a week, so that the chart stays readable. */
const MAX_DAYS = 62;
const WEEK_MS = 7 * DAY_MS;

export type PresenceSum = Record<Presence, number>;
export const PRESENCES = ['present', 'degraded', 'absent', 'unknown'] as const;
export const noTime = (): PresenceSum => ({ present: 0, degraded: 0, absent: 0, unknown: 0 });

/** Splits the period into UTC days, or into weeks from its first day. The first and the last bar may be shorter. */
export const barsOf = ({ from, to }: Period): readonly Period[] => {
  const length = (to - from) / DAY_MS > MAX_DAYS ? WEEK_MS : DAY_MS;
  const midnight = Math.floor(from / DAY_MS) * DAY_MS;
  const bars: Period[] = [];
  for (let at = midnight; at < to; at += length) {
    const bar = { from: Math.max(at, from) as Instant, to: Math.min(at + length, to) as Instant };
    if (bar.from < bar.to) bars.push(bar);
  }
  return bars;
};

/** For each bar, the total time that the votes of all clusters were in each state. */
export class PresenceBars {
  readonly bars: readonly Period[];
  readonly sums: readonly PresenceSum[];

  constructor(period: Period) {
    this.bars = barsOf(period);
    this.sums = this.bars.map(noTime);
  }

  /** @param bars of the same period */
  addAll(bars: PresenceBars): void {
    this.sums.forEach((sum, index) => {
      const other = bars.sums[index] ?? noTime();
      for (const presence of PRESENCES) sum[presence] += other[presence];
    });
  }

  /**
   * Adds one cluster.
   * @param stretches oldest first
   * @param until where its data ends; the rest of the period is left out
   */
  add(stretches: readonly Stretch[], until: Instant): void {
    let index = 0;
    for (const { from, to, presence } of stretches) {
      const end = Math.min(to ?? until, until);
      while (index > 0 && (from ?? -Infinity) < (this.bars[index]?.from ?? Infinity)) index -= 1;
      for (; index < this.bars.length; index += 1) {
        const bar = this.bars[index];
        const sum = this.sums[index];
        if (!bar || !sum) break;
        const overlap = Math.min(end, bar.to) - Math.max(from ?? bar.from, bar.from);
        if (overlap > 0) sum[presence] += overlap;
        if (end <= bar.to) break;
      }
    }
  }
}
