import { hasElapsed } from '../../kernel/clock-change.ts';
import { MINUTE_MS, plus, type Instant } from '../../kernel/time.ts';

/** Invalid tokens that one address has sent. */
export interface Guesses {
  /** Hashes of different tokens: repeating one invalid token is a mistake, not a guess. */
  readonly wrong: readonly string[];
  readonly since: Instant;
  /** null while the address is not locked. */
  readonly lockedUntil: Instant | null;
}

export const WINDOW_MS = 5 * MINUTE_MS;
export const LOCKED_MS = 5 * MINUTE_MS;

export const isLocked = (guesses: Guesses | undefined, now: Instant): boolean =>
  guesses !== undefined && guesses.lockedUntil !== null && !hasElapsed(guesses.lockedUntil - LOCKED_MS, LOCKED_MS, now);

/**
 * Counts an invalid token. While the address is locked nothing changes, because tokens that worked from there before still do.
 * @param allowed this many different tokens within the window lock the address
 */
export const counted = (before: Guesses | undefined, hash: string, allowed: number, now: Instant): Guesses => {
  if (before !== undefined && isLocked(before, now)) return before;
  const isOver = before === undefined || hasElapsed(before.since, WINDOW_MS, now) || before.lockedUntil !== null;
  const { wrong, since }: Pick<Guesses, 'wrong' | 'since'> = isOver ? { wrong: [], since: now } : before;
  if (wrong.includes(hash)) return { wrong, since, lockedUntil: null };
  const all = [...wrong, hash];
  return all.length < allowed
    ? { wrong: all, since, lockedUntil: null }
    : { wrong: [], since, lockedUntil: plus(now, LOCKED_MS) };
};
