import { describe, expect, it } from 'vitest';
import { describeWait, latestWait } from '../lab/processor-wait.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import { evaluate, STARVED_SECONDS } from './failure.ts';
import type { Suite } from './suite.ts';

const SITES: Suite = { name: 'e2e/sites', argv: [], needs: [], cores: 1, minutes: 1 };

const BUSY = describeWait({ host: 'controller', seconds: STARVED_SECONDS });
const STARVED = describeWait({ host: 'duo-1', seconds: STARVED_SECONDS + 0.1 });
const LOSS = `Error: duo-1 was not quorate for 100 ms ${UNSAFE}`;
const PROOF = ' FAIL  |e2e| test/e2e/sites.spec.ts > Sites > are unreachable without their route, never dead';
const OTHER = ' FAIL  |e2e| test/e2e/sites.spec.ts > Sites > have names';
const ASSERTION = "AssertionError: expected 'lost' to be 'unknown'";

const verdictOf = (log: readonly string[], suite = SITES): string => {
  const { result, hasBrokenPromise } = evaluate(suite, { suite: suite.name, result: 'failed', seconds: 1 }, log);
  return hasBrokenPromise ? 'a broken promise' : result;
};

describe('A failure', () => {
  it.each([
    ['failed', 'without a measurement', [OTHER, ASSERTION]],
    ['failed', 'in a lab that was only busy', [OTHER, ASSERTION, BUSY]],
    ['failed', 'if a proof has crashed', [PROOF, 'Error: connect ECONNREFUSED', BUSY]],
    ['void', 'if any of its labs was starved', [PROOF, ASSERTION, STARVED, BUSY]],
    ['a broken promise', 'after a lost quorum, also in a starved lab', [OTHER, LOSS, STARVED]],
    ['a broken promise', 'if an assertion of a proof has failed', [PROOF, ASSERTION, BUSY]],
    ['a broken promise', 'if a proof shares its error with another test', [PROOF, OTHER, ASSERTION]],
  ])('counts as %s %s', (verdict, _when, log) => {
    expect(verdictOf(log)).toBe(verdict);
  });

  it('is no broken promise if a mutation has caused the loss', () => {
    expect(verdictOf([LOSS], { ...SITES, breaksOnPurpose: true })).toBe('failed');
  });
});

it('A pass counts however starved the lab was', () => {
  const passed = { suite: SITES.name, result: 'passed', seconds: 1 } as const;
  expect(evaluate(SITES, passed, [STARVED])).toEqual({ ...passed, waitedSeconds: STARVED_SECONDS + 0.1 });
});

it.each([
  ['nothing before a window has passed', { 0: 0, 9: 9 }, 0],
  ['only the last ten seconds', { 0: 0, 5: 5, 10: 5, 15: 8 }, 3],
  ['a share of a longer time, if the samples were late', { 0: 0, 20: 19 }, 9.5],
])('The wait of a host is %s', (_what, totals, seconds) => {
  const samples = Object.entries(totals).map(([at, total]) => ({ atSeconds: Number(at), seconds: total }));
  expect(latestWait(samples)).toBe(seconds);
});
