import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import {
  DAY_MS,
  instant,
  iso,
  monthName,
  monthOf,
  parseInstant,
  plus,
  utcTime,
  type Instant,
  type Period,
} from '../../kernel/time.ts';

export const LONGEST_REPORT_DAYS = 366;

/**
 * Parses and checks the period of a report.
 * @param to exclusive
 */
export const reportPeriod = (from: string, to: string, now: Instant): Result<Period> => {
  const begin = parseInstant(from);
  const end = parseInstant(to);
  if (begin === null || end === null || begin >= end) return fail(error('period_invalid', 'to'));
  if (end - begin > LONGEST_REPORT_DAYS * DAY_MS)
    return fail(error('period_too_long', 'to', { maxDays: LONGEST_REPORT_DAYS }));
  if (end > now) return fail(error('period_in_future', 'to', { now: iso(now) }));
  return succeed({ from: begin, to: end });
};

/** A scheduled report covers the last one that has ended. */
export const COVERED = ['day', 'week', 'month'] as const;
export type Covered = (typeof COVERED)[number];

/** A Monday. */
const FIRST_WEEK = instant(Date.UTC(1970, 0, 5));

/**
 * The last day, week (from Monday) or month in UTC that has ended at a given time. One that ends exactly then counts.
 */
export const lastPeriod = (covered: Covered, at: Instant): Period => {
  if (covered === 'month') {
    const thisMonth = monthOf(monthName(at));
    const before = thisMonth && monthOf(monthName(plus(thisMonth.from, -1)));
    if (!before) throw new RangeError(`no month lies before year ${utcTime(at).year}`);
    return before;
  }
  const length = covered === 'day' ? DAY_MS : 7 * DAY_MS;
  const origin = covered === 'day' ? instant(0) : FIRST_WEEK;
  const to = plus(origin, Math.floor((at - origin) / length) * length);
  return { from: plus(to, -length), to };
};
