import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isOpenAt, opensWithinAYear } from '../../../../src/kernel/schedule.ts';
import { instant, iso, parseInstant, plus, type Instant } from '../../../../src/kernel/time.ts';
import { readSchedule } from '../../../../src/platform/clock/cron.ts';
import { repeats } from '../../../runner/selection.ts';

const at = (text: string): Instant => {
  const read = parseInstant(text);
  if (read === null) throw new Error(`no time: ${text}`);
  return read;
};
const recurrence = (cron: string, timeZone: string) => {
  const read = readSchedule({ cron, timeZone, durationMinutes: 60 });
  if (!read.ok) throw new Error(read.findings[0]?.message);
  return read.value;
};
const openings = (cron: string, timeZone: string, from: string, count: number): string[] => {
  const { next } = recurrence(cron, timeZone);
  const all: string[] = [];
  for (let after: Instant | null = at(from); all.length < count;) {
    after = next(after);
    if (after === null) break;
    all.push(iso(after).replace(':00.000Z', ''));
  }
  return all;
};

/** Each line: description, zone, expression, start, and the moments in UTC. The days around the clock change show that it fires once. */
const TABLE: readonly (readonly [string, string, string, string, readonly string[]])[] = [
  [
    'the half hour that is left out in spring is due at its end, once',
    ...(['Europe/Paris', '30 2 * * *', '2026-03-27T12:00:00Z'] as const),
    ['2026-03-28T01:30', '2026-03-29T01:00', '2026-03-30T00:30', '2026-03-31T00:30'],
  ],
  [
    'what comes twice in autumn is due the first time, once',
    ...(['Europe/Paris', '30 2 * * *', '2026-10-23T12:00:00Z'] as const),
    ['2026-10-24T00:30', '2026-10-25T00:30', '2026-10-26T01:30', '2026-10-27T01:30'],
  ],
  [
    'each hour is each hour, in spring',
    ...(['Europe/Paris', '0 * * * *', '2026-03-28T23:30:00Z'] as const),
    ['2026-03-29T00:00', '2026-03-29T01:00', '2026-03-29T02:00', '2026-03-29T03:00'],
  ],
  [
    'each hour is each hour, in autumn, the one that comes twice as well',
    ...(['Europe/Paris', '0 * * * *', '2026-10-24T22:30:00Z'] as const),
    ['2026-10-24T23:00', '2026-10-25T00:00', '2026-10-25T01:00', '2026-10-25T02:00'],
  ],
  [
    'Sundays at two, on the Sunday without a two o’clock',
    ...(['Europe/Paris', '0 2 * * 0', '2026-03-20T12:00:00Z'] as const),
    ['2026-03-22T01:00', '2026-03-29T01:00', '2026-04-05T00:00', '2026-04-12T00:00'],
  ],
  [
    'the left-out hour of New York',
    ...(['America/New_York', '30 2 * * *', '2026-03-06T12:00:00Z'] as const),
    ['2026-03-07T07:30', '2026-03-08T07:00', '2026-03-09T06:30', '2026-03-10T06:30'],
  ],
  [
    'the hour that New York has twice',
    ...(['America/New_York', '30 1 * * *', '2026-10-30T12:00:00Z'] as const),
    ['2026-10-31T05:30', '2026-11-01T05:30', '2026-11-02T06:30', '2026-11-03T06:30'],
  ],
  [
    'the half hour that Lord Howe leaves out',
    ...(['Australia/Lord_Howe', '15 2 * * *', '2026-10-02T01:00:00Z'] as const),
    ['2026-10-02T15:45', '2026-10-03T15:30', '2026-10-04T15:15', '2026-10-05T15:15'],
  ],
  [
    'the half hour that Lord Howe has twice',
    ...(['Australia/Lord_Howe', '45 1 * * *', '2026-04-03T01:00:00Z'] as const),
    ['2026-04-03T14:45', '2026-04-04T14:45', '2026-04-05T15:15', '2026-04-06T15:15'],
  ],
  [
    'UTC has no such days',
    ...(['UTC', '30 2 * * 6', '2026-03-27T12:00:00Z'] as const),
    ['2026-03-28T02:30', '2026-04-04T02:30', '2026-04-11T02:30', '2026-04-18T02:30'],
  ],
];

describe('a schedule', () => {
  it.each(TABLE)('%s (%s, "%s")', (_, timeZone, cron, from, expected) => {
    expect(openings(cron, timeZone, from, expected.length)).toEqual(expected);
  });

  it.each(['Europe/Paris', 'America/New_York', 'Australia/Lord_Howe', 'Africa/Casablanca', 'Asia/Kathmandu'])(
    'that is nightly opens 365 times a year in %s, and never twice within 20 hours',
    (timeZone) => {
      for (const cron of ['30 1 * * *', '0 2 * * *', '30 2 * * *', '15 3 * * *']) {
        const all = openings(cron, timeZone, '2026-01-01T12:00:00Z', 365).map((text) => at(`${text}:00Z`));
        const gaps = all.slice(1).map((opened, index) => (opened - (all[index] ?? opened)) / 3_600_000);
        expect(Math.min(...gaps)).toBeGreaterThanOrEqual(22.9);
        expect(Math.max(...gaps)).toBeLessThanOrEqual(25.1);
      }
    },
  );

  it('stays open for its duration, regardless of clock changes', () => {
    const hours = { recurrence: recurrence('30 2 * * *', 'Europe/Paris'), durationMinutes: 60 };
    const openFrom = at('2026-03-29T01:00:00Z');
    expect(isOpenAt(hours, plus(openFrom, -1))).toBe(false);
    expect(isOpenAt(hours, openFrom)).toBe(true);
    expect(isOpenAt(hours, plus(openFrom, 3_599_999))).toBe(true);
    expect(isOpenAt(hours, plus(openFrom, 3_600_000))).toBe(false);
    expect(isOpenAt(hours, instant(at('2026-10-25T01:30:00Z')))).toBe(false);
  });

  it('gives the next moment after an exact match, and after a time with milliseconds', () => {
    const { next } = recurrence('0 2 * * *', 'UTC');
    expect(next(at('2026-05-01T02:00:00Z'))).toBe(at('2026-05-02T02:00:00Z'));
    expect(next(at('2026-05-01T01:59:59.999Z'))).toBe(at('2026-05-01T02:00:00Z'));
    expect(next(at('2026-05-01T02:00:00.001Z'))).toBe(at('2026-05-02T02:00:00Z'));
  });

  it.each([
    ['@daily', 'UTC', 60, 'invalid_cron'],
    ['0 0 2 * * *', 'UTC', 60, 'invalid_cron'],
    ['0 2 * *', 'UTC', 60, 'invalid_cron'],
    ['61 2 * * *', 'UTC', 60, 'invalid_cron'],
    ['0 24 * * *', 'UTC', 60, 'invalid_cron'],
    ['0 2 L * *', 'UTC', 60, 'invalid_cron'],
    ['0 2 * * 6#2', 'UTC', 60, 'invalid_cron'],
    ['0 2 * * abc', 'UTC', 60, 'invalid_cron'],
    ['0 2  * * 6', 'UTC', 60, 'invalid_cron'],
    ['0 2 * * 6', 'Europe/Nowhere', 60, 'unknown_time_zone'],
    ['0 2 * * 6', '+02:00', 60, 'unknown_time_zone'],
    ['0 2 * * 6', '', 60, 'unknown_time_zone'],
    ['0 2 * * 6', 'UTC', 14, 'invalid_duration'],
    ['0 2 * * 6', 'UTC', 10_081, 'invalid_duration'],
    ['0 2 * * 6', 'UTC', 60.5, 'invalid_duration'],
  ])('refuses "%s" in %s for %d minutes: %s', (cron, timeZone, durationMinutes, code) => {
    expect(readSchedule({ cron, timeZone, durationMinutes })).toMatchObject({ ok: false, findings: [{ code }] });
  });

  it.each(['0 2 * * SAT', '*/30 1-5 * * 1,3', '0 2 1-7 jan *', '5 4 * * 7'])('accepts "%s"', (cron) => {
    expect(readSchedule({ cron, timeZone: 'Europe/Paris', durationMinutes: 60 }).ok).toBe(true);
  });

  it('accepts or refuses any text, and never throws', async () => {
    const field = fc.stringMatching(/^[\d*,/\-a-zA-Z]{1,8}$/);
    const fields = fc.array(field, { minLength: 4, maxLength: 6 }).map((some) => some.join(' '));
    const zone = fc.oneof(fc.constantFrom('UTC', 'Europe/Paris', 'Etc/GMT+5'), fc.string({ maxLength: 70 }));
    const minutes = fc.oneof(fc.constant(60), fc.double());
    await fc.assert(
      fc.property(fc.oneof(fields, fc.string()), zone, minutes, (cron, timeZone, durationMinutes) => {
        const read = readSchedule({ cron, timeZone, durationMinutes });
        const next = read.ok ? read.value.next(at('2026-11-22T10:00:00Z')) : null;
        expect(read.ok || read.findings.length > 0).toBe(true);
        if (next !== null) expect(next).toBeGreaterThan(at('2026-11-22T10:00:00Z'));
      }),
      { numRuns: repeats(500) },
    );
  });

  it('is detected if it never opens within a year', () => {
    const now = at('2026-11-22T10:00:00Z');
    expect(opensWithinAYear(recurrence('0 2 30 2 *', 'UTC'), now)).toMatchObject({
      findings: [{ code: 'schedule_never_opens' }],
    });
    expect(opensWithinAYear(recurrence('0 2 29 2 *', 'UTC'), now).ok).toBe(false);
    expect(opensWithinAYear(recurrence('0 2 24 12 *', 'UTC'), now).ok).toBe(true);
  });
});
