import { setTimeout as wait } from 'node:timers/promises';
import type { Finding } from '../../kernel/finding.ts';
import { StepFailure } from '../engine/step.ts';

/** Right after a change, a single check may catch a state that does not last (invariant 7). */
const CHECKS_NEEDED = 2;

interface Pace {
  readonly patienceMs: number;
  readonly pauseMs: number;
  /** The pause after a bad check doubles up to this. */
  readonly longestPauseMs?: number;
  readonly signal: AbortSignal;
}

/**
 * Waits until two checks in a row find nothing wrong.
 * @param check returns what is wrong, or null
 * @throws StepFailure with the last finding when time runs out
 */
export const untilStable = async (
  check: () => Promise<Finding | null>,
  { patienceMs, pauseMs, longestPauseMs = pauseMs, signal }: Pace,
): Promise<void> => {
  const until = performance.now() + patienceMs;
  for (let good = 0, nextMs = pauseMs; ;) {
    const finding = await check();
    good = finding === null ? good + 1 : 0;
    if (good === CHECKS_NEEDED) return;
    if (finding && performance.now() > until) throw new StepFailure(finding);
    nextMs = finding ? Math.min(2 * nextMs, longestPauseMs) : pauseMs;
    await wait(nextMs, undefined, { signal });
  }
};
