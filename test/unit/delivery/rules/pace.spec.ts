import { describe, expect, it } from 'vitest';
import { mailLimit } from '../../../../src/delivery/rules/mail-limits.ts';
import {
  afterAttempts,
  afterPauseRequest,
  allowedAttempts,
  UNUSED_PACE,
  type Limit,
} from '../../../../src/delivery/rules/pace.ts';
import { FORMATS } from '../../../../src/delivery/rules/receivers/formats.ts';
import { DAY_MS, HOUR_MS, instant, plus, SECOND_MS } from '../../../../src/kernel/time.ts';

const START = instant(Date.parse('2026-11-22T10:00:00.000Z'));

/** The second in which each message leaves, if there are always more. */
const sendingTimes = (limit: Limit, seconds: number): number[] => {
  const times: number[] = [];
  let pace = UNUSED_PACE;
  for (let second = 0; second <= seconds; second += 1) {
    const now = plus(START, second * SECOND_MS);
    for (let allowed = 1; allowed > 0;) {
      allowed = allowedAttempts(pace, limit, 0, now);
      pace = afterAttempts(pace, limit, allowed, now);
      times.push(...Array<number>(allowed).fill(second));
    }
  }
  return times;
};

/** The lengths in seconds of pauses that follow each other. */
const pauses = (askedMs: number | null, count: number): number[] => {
  let pace = UNUSED_PACE;
  let now = START;
  return Array.from({ length: count }, () => {
    pace = afterPauseRequest(pace, askedMs, now);
    const seconds = (pace.pausedUntil - now) / SECOND_MS;
    now = pace.pausedUntil;
    return seconds;
  });
};

describe('a rate', () => {
  it.each([
    ['Teams', { rate: FORMATS.teams.rate }, 25, 300],
    ['Microsoft 365', mailLimit({ host: 'smtp.office365.com' }), 30, 60],
  ])('uses the limit of %s fully, and exceeds it in no period', (_, limit, most, seconds) => {
    const times = sendingTimes(limit, 1_000);
    const counts = times.map((from) => times.filter((time) => time >= from && time <= from + seconds).length);
    expect(Math.max(...counts)).toBe(most);
  });

  it('sends 150 messages to ntfy in the 7.5 minutes that its limit needs', () => {
    expect(sendingTimes({ rate: FORMATS.ntfy.rate }, 600)[149]).toBe(450);
  });
});

describe('a pause', () => {
  it('is as long as the receiver asks, from a second to six hours', () => {
    expect(pauses(90 * SECOND_MS, 2)).toEqual([90, 90]);
    expect(pauses(0, 1)).toEqual([1]);
    expect(pauses(7 * DAY_MS, 1)).toEqual([(6 * HOUR_MS) / SECOND_MS]);
  });

  it('grows if the receiver names no time', () => {
    expect(pauses(null, 8)).toEqual([5, 10, 20, 40, 80, 160, 300, 300]);
  });

  it('lasts a minute once ten short ones have not helped', () => {
    expect(pauses(SECOND_MS, 12).slice(8)).toEqual([1, 1, 60, 60]);
  });

  it('counts once for attempts that are refused together', () => {
    const first = afterPauseRequest(UNUSED_PACE, null, START);
    expect(afterPauseRequest(first, null, START)).toEqual(first);
  });

  it('is followed by a minute of one attempt at a time', () => {
    const pace = afterPauseRequest(UNUSED_PACE, SECOND_MS, START);
    const allowed = [999, 1_000, 61_000].map((ms) => allowedAttempts(pace, { connections: 3 }, 0, plus(START, ms)));
    expect(allowed).toEqual([0, 1, 3]);
  });
});
