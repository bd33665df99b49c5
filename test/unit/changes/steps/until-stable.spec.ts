import { describe, expect, it } from 'vitest';
import { untilStable } from '../../../../src/changes/steps/until-stable.ts';
import type { Finding } from '../../../../src/kernel/finding.ts';
import { anyError } from '../../any-finding.ts';

const BAD = anyError('vote_not_cast', '10.77.1.1', 'No vote.');

/** @returns how many of these checks were made */
const checksOf = async (findings: readonly (Finding | null)[], patienceMs = 60_000): Promise<number> => {
  let made = 0;
  const check = () => Promise.resolve(findings[made++] ?? null);
  await untilStable(check, { patienceMs, pauseMs: 1, signal: new AbortController().signal });
  return made;
};

describe('the wait for a stable state (invariant 7)', () => {
  it('ends only after two good checks in a row', async () => {
    expect(await checksOf([null, null, BAD])).toBe(2);
    expect(await checksOf([null, BAD, null, BAD, BAD, null, null, BAD])).toBe(7);
  });

  it('fails with the last finding when its time is over, even after a good check', async () => {
    await expect(checksOf([null, BAD], 0)).rejects.toMatchObject({ finding: BAD });
  });
});
