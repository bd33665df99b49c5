import { describe, expect, it } from 'vitest';
import { nextAttemptAt, readRetryAfter, TRIED_FOR_MS } from '../../../../src/delivery/rules/retry.ts';
import {
  DAY_MS,
  HOUR_MS,
  instant,
  iso,
  MINUTE_MS,
  plus,
  SECOND_MS,
  type Instant,
} from '../../../../src/kernel/time.ts';

const START = instant(Date.parse('2026-11-22T10:00:00.000Z'));

/** The delays in milliseconds between the attempts of a delivery that always fails at once. */
const pauses = (chance: number): number[] => {
  const giveUpAt = plus(START, TRIED_FOR_MS);
  const found: number[] = [];
  for (let now: Instant | null = START, attempts = 1; now !== null; attempts += 1) {
    const next: Instant | null = nextAttemptAt({ attempts, now, giveUpAt, chance });
    if (next !== null) found.push(next - now);
    now = next;
  }
  return found;
};

describe('delivery attempts', () => {
  it('start quickly, slow down, and end within 24 hours', () => {
    expect(pauses(0)).toEqual([
      5 * SECOND_MS,
      30 * SECOND_MS,
      2 * MINUTE_MS,
      10 * MINUTE_MS,
      30 * MINUTE_MS,
      HOUR_MS,
      2 * HOUR_MS,
      ...[4 * HOUR_MS, 4 * HOUR_MS, 4 * HOUR_MS, 4 * HOUR_MS, 4 * HOUR_MS].slice(0, pauses(0).length - 7),
    ]);
    for (const chance of [0, 0.5, 0.999]) {
      const total = pauses(chance).reduce((sum, pause) => sum + pause, 0);
      expect(total).toBeLessThanOrEqual(DAY_MS);
      expect(total).toBeGreaterThan(18 * HOUR_MS);
    }
  });

  it('are delayed at random by up to a fifth', () => {
    expect(pauses(0.5)[0]).toBe(5.5 * SECOND_MS);
    expect(pauses(0.999)[3]).toBeLessThan(12 * MINUTE_MS);
  });
});

describe('Retry-After', () => {
  it.each([
    ['120', 120 * SECOND_MS],
    [' 0 ', 0],
    ['Sun, 22 Nov 2026 10:01:00 GMT', MINUTE_MS],
    ['Sun, 22 Nov 2026 09:00:00 GMT', 0],
  ])('%s means a delay of %d ms', (text, pause) => {
    expect(readRetryAfter(text, START)).toBe(pause);
    expect(iso(START)).toContain('10:00:00');
  });

  it.each([
    undefined,
    '',
    '-5',
    '1.5',
    '1e9',
    '99999999999',
    'soon',
    '2026-11-22T10:01:00Z',
    'Sun, 99 Nov 2026 10:01:00 GMT',
  ])('%s is ignored', (text) => {
    expect(readRetryAfter(text, START)).toBeNull();
  });
});
