import type { RotationSchedule } from '../../client/umpire.ts';
import { MINUTE_MS } from '../kernel/time.ts';
import { duration } from './terminal/text.ts';

export type WeeklyHours = Pick<RotationSchedule, 'cron' | 'durationMinutes'>;

/** In the order of cron. */
const DAYS = ['Sundays', 'Mondays', 'Tuesdays', 'Wednesdays', 'Thursdays', 'Fridays', 'Saturdays'];
const GROUPS: Readonly<Record<string, string>> = { daily: '*', weekdays: '1,2,3,4,5', weekends: '0,6' };
const DAY_MINUTES = 24 * 60;
const USUAL_MINUTES = 180;

const TIME = String.raw`([01]?\d|2[0-3]):([0-5]\d)`;
const HOURS = new RegExp(String.raw`^(.*?)\s+(?:at )?${TIME}(?:\s*(?:-|–|to)\s*${TIME})?$`);

/** @returns -1 for anything but a day, of which three letters are enough */
const dayOf = (word: string): number => DAYS.findIndex((day) => word.length >= 3 && day.toLowerCase().startsWith(word));

/** "sat", or "fri-mon". @returns none for anything else */
const rangeOf = (text: string): number[] => {
  const ends = text.split(/\s*[-–]\s*|\s+to\s+/).map(dayOf);
  const [first = -1, last = first] = ends;
  if (ends.length > 2 || ends.includes(-1)) return [];
  return Array.from({ length: ((last - first + 7) % 7) + 1 }, (_, ahead) => (first + ahead) % 7);
};

const daysOf = (text: string): string | null => {
  if (Object.hasOwn(GROUPS, text)) return GROUPS[text] ?? null;
  const ranges = text.split(/\s*,\s*|\s+and\s+/).map(rangeOf);
  if (ranges.some((days) => days.length === 0)) return null;
  return [...new Set(ranges.flat())].toSorted((a, b) => a - b).join(',');
};

/** "Saturdays 02:30", "Mon-Fri 22:00-01:00", "daily 3:00". Without an end, it lasts three hours. @returns null for anything else */
export const parseHours = (text: string): WeeklyHours | null => {
  const [, words = '', hour, minute, endHour, endMinute] = HOURS.exec(text.trim().toLowerCase()) ?? [];
  const days = daysOf(words);
  if (days === null) return null;
  const minutes = (Number(endHour) - Number(hour)) * 60 + Number(endMinute) - Number(minute);
  return {
    cron: `${Number(minute)} ${Number(hour)} * * ${days}`,
    durationMinutes: endHour === undefined ? USUAL_MINUTES : (minutes + DAY_MINUTES) % DAY_MINUTES || DAY_MINUTES,
  };
};

const clockTime = (minutes: number): string => new Date(minutes * MINUTE_MS).toISOString().slice(11, 16);

/** As `parseHours` reads them. A schedule that it cannot express is shown in cron's notation. */
export const hoursText = ({ cron, durationMinutes }: WeeklyHours): string => {
  const [, minute, hour, days] = /^(\d+) (\d+) \* \* (\*|[0-6](?:,[0-6])*)$/.exec(cron) ?? [];
  if (days === undefined || durationMinutes > DAY_MINUTES)
    return `"${cron}" for ${duration(durationMinutes * MINUTE_MS)}`;
  const group = Object.keys(GROUPS).find((name) => GROUPS[name] === days);
  const names = group ?? days.replaceAll(/\d/g, (day) => DAYS[Number(day)] ?? day).replaceAll(',', ', ');
  const begin = Number(hour) * 60 + Number(minute);
  return `${names} ${clockTime(begin)}-${clockTime(begin + durationMinutes)}`;
};
