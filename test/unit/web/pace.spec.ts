import { describe, expect, it } from 'vitest';
import { BUSY_PAUSE_MS, EVERY_MS, nextPause, SHORTEST_PAUSE_MS } from '../../../web/service/pace.ts';

const after = (readings: number, from: number, quietMs: number): number =>
  Array.from({ length: readings }).reduce<number>((pauseMs) => nextPause(pauseMs, quietMs, 5, false), from);

describe('the pause between two readings of a page', () => {
  it('grows while changes keep coming, but stays below 3 s, and shrinks when they stop', () => {
    expect(after(6, SHORTEST_PAUSE_MS, 100)).toBe(BUSY_PAUSE_MS);
    expect(BUSY_PAUSE_MS).toBeLessThan(2_000);
    expect(after(3, EVERY_MS, Infinity)).toBe(SHORTEST_PAUSE_MS);
  });

  it('is longest when the service is slow, however quiet the fleet', () => {
    expect(nextPause(SHORTEST_PAUSE_MS, Infinity, 2_000, false)).toBe(EVERY_MS);
  });

  it('is longest when the token has few requests left, which the user’s own actions need', () => {
    expect(nextPause(SHORTEST_PAUSE_MS, Infinity, 5, true)).toBe(EVERY_MS);
  });
});
