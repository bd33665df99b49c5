import { Cron } from 'croner';
import { fail, succeed, type Result } from '../../kernel/finding.ts';
import {
  badCron,
  badZone,
  judgeMoments,
  judgeSchedule,
  type Moments,
  type Recurrence,
  type ScheduleSettings,
} from '../../kernel/schedule.ts';
import { instant, type Instant } from '../../kernel/time.ts';
import { orNull } from '../../kernel/or-null.ts';

/**
 * Reads a cron expression in its time zone, with the rules of cron(8): a time in the hour that is skipped in spring is due once at the end of
 * that hour, and one in the hour that is repeated in autumn is due the first time only, unless the hour is `*`. If both a day of the month
 * and a day of the week are given, either is enough.
 * @returns its times, or findings that name the wrong fields
 */
export const readSchedule = (settings: ScheduleSettings): Result<Recurrence> => {
  const findings = judgeSchedule(settings);
  return findings.length > 0 ? fail(...findings) : recurrenceOf(settings);
};

/** The same for something without a duration. */
export const readRecurrence = (settings: Moments): Result<Recurrence> => {
  const findings = judgeMoments(settings);
  return findings.length > 0 ? fail(...findings) : recurrenceOf(settings);
};

/** That of this machine, or of `TZ`. UTC if that names no zone. */
export const localTimeZone = (): string => {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  return timeZone && isZone(timeZone) ? timeZone : 'UTC';
};

/** A cron expression in the time zone of this machine; null if it is invalid. */
export const localRecurrence = (cron: string): Recurrence | null => {
  const read = readRecurrence({ cron, timeZone: localTimeZone() });
  return read.ok ? read.value : null;
};

const recurrenceOf = ({ cron, timeZone }: Moments): Result<Recurrence> => {
  if (!isZone(timeZone)) return fail(badZone(timeZone));
  const parsed = orNull(() => new Cron(cron, { timezone: timeZone, mode: '5-part', paused: true }));
  return parsed === null ? fail(badCron(cron)) : succeed({ next: (after) => nextOf(parsed, after) });
};

/** Accepts every name that this machine's time zone data has. */
const isZone = (timeZone: string): boolean => orNull(() => new Intl.DateTimeFormat('en', { timeZone })) !== null;

const nextOf = (cron: Cron, after: Instant): Instant | null => {
  const next = cron.nextRun(new Date(after));
  return next === null ? null : instant(next.getTime());
};
