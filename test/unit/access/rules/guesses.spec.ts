import { describe, expect, it } from 'vitest';
import { counted, isLocked, LOCKED_MS, WINDOW_MS, type Guesses } from '../../../../src/access/rules/guesses.ts';
import { instant, plus } from '../../../../src/kernel/time.ts';

const NOON = instant(Date.UTC(2026, 10, 22, 12));
const guessed = (hashes: readonly string[], at = NOON, before?: Guesses): Guesses | undefined =>
  hashes.reduce<Guesses | undefined>((guesses, hash) => counted(guesses, hash, 3, at), before);

describe('guessing', () => {
  it('locks with the third different wrong token, for a while', () => {
    expect(isLocked(guessed(['a', 'b']), NOON)).toBe(false);
    const locked = guessed(['a', 'b', 'c']);
    expect(isLocked(locked, plus(NOON, LOCKED_MS - 1))).toBe(true);
    expect(isLocked(locked, plus(NOON, LOCKED_MS))).toBe(false);
  });

  it('does not keep a lock that began while the clock was ahead', () => {
    expect(isLocked(guessed(['a', 'b', 'c'], plus(NOON, 100 * LOCKED_MS)), NOON)).toBe(false);
  });

  it('does not include repeating one wrong token', () => {
    expect(isLocked(guessed(Array.from({ length: 100 }, () => 'a')), NOON)).toBe(false);
  });

  it('does not include an occasional wrong token', () => {
    const before = guessed(['a', 'b']);
    expect(isLocked(guessed(['c'], plus(NOON, WINDOW_MS), before), plus(NOON, WINDOW_MS))).toBe(false);
  });

  it('neither ends nor extends a lock', () => {
    const locked = guessed(['a', 'b', 'c']);
    expect(guessed(['d', 'e'], plus(NOON, LOCKED_MS - 1), locked)).toEqual(locked);
  });

  it('restarts the count after a lock, and keeps no more hashes than needed', () => {
    const after = plus(NOON, LOCKED_MS);
    const again = guessed(['d'], after, guessed(['a', 'b', 'c']));
    expect(again).toEqual({ wrong: ['d'], since: after, lockedUntil: null });
  });
});
