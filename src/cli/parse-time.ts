import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../kernel/time.ts';

const TIME = /^(?:(\d{4}-\d\d-\d\d)[T ]\s*)?([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d)(?:\.\d+)?)?\s*(Z|[+-]\d\d:\d\d)?$/i;

const twoDigits = (number: number): string => String(number).padStart(2, '0');

/** `Date` takes 31 February for a day in March. */
const isDay = (day: string): boolean => new Date(day).toJSON()?.startsWith(day) === true;

/**
 * `22:00` is the next time that this machine's clock shows that. `2027-01-09 22:00` is in its time zone too, unless a zone follows.
 * @returns null for anything else
 */
export const parseTime = (text: string, now: number): number | null => {
  const [, day, hours, minutes = '', seconds = '00', zone = ''] = TIME.exec(text.trim()) ?? [];
  if (hours === undefined) return null;
  if (day !== undefined) {
    const time = `${hours.padStart(2, '0')}:${minutes}:${seconds}${zone.toUpperCase()}`;
    return (isDay(day) && Date.parse(`${day}T${time}`)) || null;
  }
  if (zone !== '') return null;
  const onDay = (daysAhead: number): number => {
    const date = new Date(now);
    date.setDate(date.getDate() + daysAhead);
    return date.setHours(Number(hours), Number(minutes), Number(seconds), 0);
  };
  // The present minute means today.
  return onDay(0) > now - MINUTE_MS ? onDay(0) : onDay(1);
};

/** "2027-01-09 22:00 +01:00", in this machine's time zone. `parseTime` reads it. */
export const localTime = (time: string | number): string => {
  const date = new Date(time);
  const offset = -date.getTimezoneOffset();
  const shown = new Date(date.getTime() + offset * MINUTE_MS).toISOString().slice(0, 16).replace('T', ' ');
  const hours = Math.floor(Math.abs(offset) / 60);
  const minutes = Math.abs(offset) % 60;
  return `${shown} ${offset < 0 ? '-' : '+'}${twoDigits(hours)}:${twoDigits(minutes)}`;
};

const UNITS_MS: readonly (readonly [RegExp, number])[] = [
  [/^s(ec(ond)?s?)?$/, SECOND_MS],
  [/^m(in(ute)?s?)?$/, MINUTE_MS],
  [/^h((ou)?rs?)?$/, HOUR_MS],
  [/^d(ays?)?$/, DAY_MS],
  [/^w(eeks?)?$/, 7 * DAY_MS],
];

/** `90s`, `1h30m`, `2 days`. @returns null for anything else */
export const parseDuration = (text: string): number | null => {
  const parts = [...text.toLowerCase().matchAll(/\s*(\d+(?:\.\d+)?)\s*([a-z]+)|./gs)];
  const total = parts.reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (UNITS_MS.find(([name]) => name.test(unit))?.[1] ?? NaN),
    0,
  );
  return total > 0 && total <= 3_660 * DAY_MS ? total : null;
};
