import { describe, expect, it } from 'vitest';
import { JUDGING_MS, stateNow } from '../../../../src/votes/rules/state-now.ts';
import { instant } from '../../../../src/kernel/time.ts';

describe('the stored state', () => {
  const at = (ms: number) => instant(1_000_000 + ms);
  const ok = { state: 'ok', freshUntil: at(0) } as const;

  it('is valid while its views are fresh, plus the time needed to judge again', () => {
    expect([at(-1), at(0), at(JUDGING_MS)].map((now) => stateNow(ok, now))).toEqual(['ok', 'ok', 'ok']);
  });

  it('is unknown after that, without a fresh view, and before the first reading (invariant 21)', () => {
    expect(stateNow(ok, at(JUDGING_MS + 1))).toBe('unknown');
    expect(stateNow({ state: 'ok', freshUntil: null }, at(0))).toBe('unknown');
    expect(stateNow(null, at(0))).toBe('unknown');
  });
});
