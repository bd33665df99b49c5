import { DAY_MS, MINUTE_MS } from '../../kernel/time.ts';

const FIRST_MS = 15 * MINUTE_MS;
const SHORTEST_MS = MINUTE_MS;
export const LONGEST_PAUSE_MS = DAY_MS;

/**
 * How long to wait after consecutive rotations that were refused or undone: 15 minutes, doubled each time, up to a day. The pauses are
 * shorter if the renewal window is short, so that there is time for at least sixteen attempts.
 * @param failures from 1
 * @param windowMs the renewal window
 */
export const pauseAfter = (failures: number, windowMs: number): number => {
  const longest = Math.max(SHORTEST_MS, Math.min(LONGEST_PAUSE_MS, windowMs / 16));
  const first = Math.min(FIRST_MS, longest);
  return Math.round(Math.min(longest, first * 2 ** Math.min(failures - 1, 20)));
};
