import { error, fail, succeed, type Finding, type Result } from './finding.ts';
import { DAY_MS, MINUTE_MS, plus, type Instant } from './time.ts';

/** Recurring moments, as entered by the user. */
export interface Moments {
  /** Minute, hour, day of the month, month, day of the week. */
  readonly cron: string;
  /** A name of the IANA time zone database. */
  readonly timeZone: string;
}

/** When automatic work may begin: for some time from each of these moments. */
export interface ScheduleSettings extends Moments {
  readonly durationMinutes: number;
}

/** The moments of a cron expression in its time zone. */
export interface Recurrence {
  /** The first moment after this one; null if there is none. */
  readonly next: (after: Instant) => Instant | null;
}

/** In a shorter window work might never begin, and with more than a week there would be no need for a schedule. */
const SHORTEST_MINUTES = 15;
const LONGEST_MINUTES = 7 * 24 * 60;
/** If a schedule opened less often, every certificate would have to be renewed outside it, shortly before it expires. */
const AT_LEAST_EACH_MS = 366 * DAY_MS;

const ITEM = String.raw`(?:\*|[A-Za-z]{3}|\d{1,2})(?:-(?:[A-Za-z]{3}|\d{1,2}))?(?:/\d{1,2})?`;
const FIELD = `${ITEM}(?:,${ITEM})*`;
/** Only the five fields of plain cron. The library supports more (seconds, `@daily`, `L`, `#`), but the API does not promise it. */
const CRON = new RegExp(`^${FIELD}(?: ${FIELD}){4}$`);
const ZONE = /^[A-Za-z][A-Za-z0-9_+-]*(?:\/[A-Za-z0-9_+-]+)*$/;

/** Checks everything that does not need a calendar. The subject of each finding is its field. */
export const judgeSchedule = ({ durationMinutes, ...moments }: ScheduleSettings): readonly Finding[] => {
  const findings = [...judgeMoments(moments)];
  if (!Number.isInteger(durationMinutes) || durationMinutes < SHORTEST_MINUTES || durationMinutes > LONGEST_MINUTES) {
    findings.push(
      error('invalid_duration', 'durationMinutes', { durationMinutes, min: SHORTEST_MINUTES, max: LONGEST_MINUTES }),
    );
  }
  return findings;
};

export const judgeMoments = ({ cron, timeZone }: Moments): readonly Finding[] => [
  ...(cron.length > 100 || !CRON.test(cron) ? [badCron(cron)] : []),
  ...(timeZone.length > 64 || !ZONE.test(timeZone) ? [badZone(timeZone)] : []),
];

/** Whether a valid expression names one minute of one hour. */
export const isAtMostDaily = (cron: string): boolean => /^\d+ \d+ /.test(cron);

export const badCron = (cron: string): Finding => error('invalid_cron', 'cron', { cron });

export const badZone = (timeZone: string): Finding => error('unknown_time_zone', 'timeZone', { timeZone });

/** @returns the recurrence, or `schedule_never_opens` if it has no moment within the next year */
export const opensWithinAYear = (recurrence: Recurrence, now: Instant): Result<Recurrence> => {
  const first = recurrence.next(now);
  return first !== null && first - now <= AT_LEAST_EACH_MS
    ? succeed(recurrence)
    : fail(error('schedule_never_opens', 'cron'));
};

export interface OpenHours {
  readonly recurrence: Recurrence;
  readonly durationMinutes: number;
}

/** Whether work may begin at this moment. */
export const isOpenAt = ({ recurrence, durationMinutes }: OpenHours, at: Instant): boolean => {
  const opened = recurrence.next(plus(at, -durationMinutes * MINUTE_MS));
  return opened !== null && opened <= at;
};

/** When the first of these schedules next opens; null if none ever does. */
export const nextOpening = (schedules: readonly OpenHours[], now: Instant): Instant | null =>
  schedules
    .flatMap(({ recurrence }) => recurrence.next(now) ?? [])
    .reduce<Instant | null>((first, at) => (first === null || at < first ? at : first), null);
