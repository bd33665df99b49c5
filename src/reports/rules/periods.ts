import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import { DAY_MS, instant, iso, parseInstant, type Instant, type Period } from '../../kernel/time.ts';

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
