/** A moment in time: milliseconds since 1970-01-01T00:00:00Z. Only this file and `platform/clock` create them. */
export type Instant = number & { readonly __brand: 'Instant' };

/** Code that needs the current time takes a clock as an argument. */
export abstract class Clock {
  abstract now(): Instant;
  /** Whether it has run for a while without a jump. A clock that a test sets need not tell. */
  isSteady?(): boolean;
  /** The time from which it has run without a jump. */
  steadySince?(): Instant;
}

export const instant = (epochMs: number): Instant => {
  if (!Number.isSafeInteger(epochMs)) throw new RangeError(`not a whole number of milliseconds: ${epochMs}`);
  return epochMs as Instant;
};

const FIRST_MS = Date.parse('0000-01-01T00:00:00.000Z');
const LAST_MS = Date.parse('9999-12-31T23:59:59.999Z');

/** RFC 3339 has four digits for the year. A time beyond them, such as `9999-12-31T23:59:59-05:00` for "never", becomes the nearest that fits. */
const bounded = (epochMs: number): number => Math.min(Math.max(epochMs, FIRST_MS), LAST_MS);

/** Parses an ISO 8601 time with a time zone; null for anything else. */
export const parseInstant = (text: string): Instant | null => {
  if (!/^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(\.\d+)?(Z|[+-]\d{2}:\d{2})$/.test(text)) return null;
  const epochMs = Date.parse(text);
  return Number.isNaN(epochMs) ? null : instant(bounded(epochMs));
};

/** `2026-11-22T10:00:00.000Z`, which every answer may contain, whatever was added to the time. */
export const iso = (at: Instant): string => new Date(bounded(at)).toISOString();

/** Only for libraries that need a Date. */
export const asDate = (at: Instant): Date => new Date(at);

export interface UtcTime {
  readonly year: number;
  /** From 1. */
  readonly month: number;
  readonly day: number;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
}

export const utcTime = (at: Instant): UtcTime => {
  const date = new Date(at);
  return {
    year: date.getUTCFullYear(),
    month: date.getUTCMonth() + 1,
    day: date.getUTCDate(),
    hour: date.getUTCHours(),
    minute: date.getUTCMinutes(),
    second: date.getUTCSeconds(),
  };
};

export const plus = (at: Instant, durationMs: number): Instant => instant(at + Math.round(durationMs));

export const SECOND_MS = 1_000;
export const MINUTE_MS = 60 * SECOND_MS;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** `to` is exclusive. */
export interface Period {
  readonly from: Instant;
  readonly to: Instant;
}

export const isWithin = (at: Instant, { from, to }: Period): boolean => at >= from && at < to;

/**
 * A calendar month in UTC.
 * @param text `2026-11`
 * @returns null if the text is not a valid month
 */
export const monthOf = (text: string): Period | null => {
  const [, year = '', month = ''] = /^([2-9]\d{3})-(0[1-9]|1[0-2])$/.exec(text) ?? [];
  if (year === '') return null;
  const begin = (index: number): Instant => instant(Date.UTC(Number(year), index, 1));
  return { from: begin(Number(month) - 1), to: begin(Number(month)) };
};

/** `2026-11`: the month of a moment in UTC. */
export const monthName = (at: Instant): string => iso(at).slice(0, 7);

export const isoOrNull = (at: Instant | null): string | null => (at === null ? null : iso(at));

export const earliestOf = (moments: readonly (Instant | null)[]): Instant | null => {
  const known = moments.filter((moment) => moment !== null);
  return known.length === 0 ? null : instant(Math.min(...known));
};
