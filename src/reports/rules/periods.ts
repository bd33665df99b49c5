import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import {
  DAY_MS,
  instant,
  iso,
  parseInstant,
  monthName,
  monthOf,
  plus,
  utcTime,
  type Instant,
  type Period,
} from '../../kernel/time.ts';

const LONGEST_REPORT_DAYS = 366;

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

/** At 06:00 after each period. */
export const USUAL_CRON: Readonly<Record<Covered, string>> = {
  day: '0 6 * * *',
  week: '0 6 * * 1',
  month: '0 6 1 * *',
};

/** The last day, week (from Monday) or month that has ended in a time zone at a given time. One that ends exactly then counts. */
export const lastPeriod = (covered: Covered, at: Instant, timeZone: string): Period => {
  const today = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(timeZone).toPlainDate();
  const next = today.subtract({ days: { day: 1, week: today.dayOfWeek, month: today.day }[covered] - 1 });
  const startOf = (day: Temporal.PlainDate): Instant => instant(day.toZonedDateTime(timeZone).epochMilliseconds);
  return { from: startOf(next.subtract({ [`${covered}s`]: 1 })), to: startOf(next) };
};

const months = (year: string, first: number, last: number): Period | null => {
  const [begin, end] = [first, last].map((month) => monthOf(`${year}-${String(month).padStart(2, '0')}`));
  return begin && end ? { from: begin.from, to: end.to } : null;
};

const dayOf = (at: Instant): string => iso(at).slice(0, 10);

/** JavaScript would take 30 February for a day in March. */
const startOf = (day: string): Instant | null => {
  const at = parseInstant(`${day}T00:00:00Z`);
  return at !== null && dayOf(at) === day ? at : null;
};

const days = (first: string, last: string): Period | null => {
  const [from, lastDay] = [startOf(first), startOf(last)];
  return from === null || lastDay === null || lastDay < from ? null : { from, to: plus(lastDay, DAY_MS) };
};

/** Reads `2026`, `2026-Q4`, `2026-11`, or `2026-11-05..2026-11-20` with its last day. All are in UTC. */
export const periodCalled = (name: string): Period | null => {
  const [, first, last] = /^(\d{4}-\d\d-\d\d)\.\.(\d{4}-\d\d-\d\d)$/.exec(name) ?? [];
  if (first && last) return days(first, last);
  const [, year, quarter] = /^(\d{4})(?:-Q([1-4]))?$/i.exec(name) ?? [];
  if (!year) return monthOf(name);
  return quarter ? months(year, 3 * Number(quarter) - 2, 3 * Number(quarter)) : months(year, 1, 12);
};

/** The year, quarter or month if the period is exactly that, and otherwise its first and last day. */
export const nameOfPeriod = ({ from, to }: Period): string => {
  const { year, month } = utcTime(from);
  const whole = [`${year}`, `${year}-Q${Math.ceil(month / 3)}`, monthName(from)].find((name) => {
    const named = periodCalled(name);
    return named?.from === from && named.to === to;
  });
  return whole ?? [...new Set([from, plus(to, -1)].map(dayOf))].join('-to-');
};
