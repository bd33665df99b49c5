import { describe, expect, it } from 'vitest';
import { EVERY_MS, nextPause, SHORTEST_PAUSE_MS } from '../../../web/service/pace.ts';

const after = (readings: number, from: number, quietMs: number): number =>
  Array.from({ length: readings }).reduce<number>((pauseMs) => nextPause(pauseMs, quietMs, 5), from);

describe('the pause between two readings of a page', () => {
  it('grows while changes keep coming, and shrinks when they stop', () => {
    expect(after(6, SHORTEST_PAUSE_MS, 100)).toBe(EVERY_MS);
    expect(after(3, EVERY_MS, Infinity)).toBe(SHORTEST_PAUSE_MS);
  });

  it('is longest when the service is slow, however quiet the fleet', () => {
    expect(nextPause(SHORTEST_PAUSE_MS, Infinity, 2_000)).toBe(EVERY_MS);
  });
});
