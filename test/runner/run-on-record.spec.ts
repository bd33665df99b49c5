import { appendFileSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readHistory } from './history.ts';
import { historyFileIn, runOnRecord } from './run-on-record.ts';
import type { Outcome } from './run-suite.ts';
import type { Suite } from './suite.ts';

const TOUR: Suite = { name: 'e2e/tour', argv: [], needs: [], cores: 1, minutes: 1 };

/** A machine on which `test:all` is started again and again. */
const machine = (suite = TOUR) => {
  const directory = mkdtempSync(join(tmpdir(), 'results-'));
  const slices: string[] = [];
  return {
    file: historyFileIn(directory),
    slices,
    /** @param results of its first runs; all others pass */
    async testAll(
      digest: string,
      results: (Outcome['result'] | 'broken')[] = [],
      { digestAfter = digest, projectDigest = digest, slice = '1' } = {},
    ) {
      let runs = 0;
      const { result } = await runOnRecord(suite, {
        directory,
        digests: () => ({ digest: runs === 0 ? digest : digestAfter, projectDigest }),
        release: { version: '1.2.3', slice },
        run: ({ name }, given) => {
          slices.push(given);
          const next = results[runs++] ?? 'passed';
          const ending = next === 'broken' ? ({ result: 'failed', hasBrokenPromise: true } as const) : { result: next };
          return Promise.resolve({ suite: name, seconds: 1, ...ending });
        },
      });
      return `${result} after ${runs} runs`;
    },
  };
};

describe('A suite of test:all', () => {
  it('runs only if it has not passed on the files that it covers', async () => {
    const here = machine();
    expect(await here.testAll('a')).toBe('passed after 1 runs');
    expect(await here.testAll('a', [], { projectDigest: 'later' })).toBe('passed after 0 runs');
    expect(await here.testAll('b')).toBe('passed after 1 runs');
    expect(await here.testAll('a')).toBe('passed after 0 runs');
  });

  it('runs again after an interruption, which is no failure', async () => {
    const here = machine();
    expect(await here.testAll('a', ['stopped'])).toBe('stopped after 1 runs');
    expect(await here.testAll('a')).toBe('passed after 1 runs');
  });

  it('has not passed if its files changed while it ran', async () => {
    const here = machine();
    expect(await here.testAll('a', [], { digestAfter: 'b' })).toBe('stopped after 1 runs');
    expect(readHistory(here.file)).toEqual([]);
  });

  it('is not repeated after a failure until any file has changed, and must then pass once', async () => {
    const here = machine();
    expect(await here.testAll('a', ['failed'])).toBe('failed after 1 runs');
    expect(await here.testAll('a')).toBe('failed after 0 runs');
    expect(await here.testAll('a', [], { projectDigest: 'fixed' })).toBe('passed after 1 runs');
    expect(readHistory(here.file).map(({ result }) => result)).toEqual(['failed', 'passed']);
  });

  it('repeats the slice in which it has failed, whichever is asked for', async () => {
    const here = machine();
    await here.testAll('a', ['failed'], { slice: '2' });
    await here.testAll('b', [], { slice: '3' });
    await here.testAll('c', [], { slice: '4' });
    expect(here.slices).toEqual(['2', '2', '4']);
  });

  it('runs only in its slices, and once for each that is asked for', async () => {
    const here = machine({ ...TOUR, slices: [2] });
    expect(await here.testAll('a')).toBe('skipped after 0 runs');
    expect(await here.testAll('a', [], { slice: '2' })).toBe('passed after 1 runs');
    expect(await here.testAll('a', [], { slice: 'all' })).toBe('passed after 1 runs');
  });

  it('must pass ten times after a broken promise', async () => {
    const here = machine();
    expect(await here.testAll('a', ['broken'])).toBe('failed after 1 runs');
    expect(await here.testAll('b', ['passed', 'passed', 'passed', 'failed'])).toBe('failed after 4 runs');
    expect(await here.testAll('c', ['void'])).toBe('passed after 8 runs');
    expect(await here.testAll('d')).toBe('passed after 1 runs');
  });

  it('starts counting again if the promise breaks again', async () => {
    const here = machine();
    await here.testAll('a', ['broken']);
    expect(await here.testAll('b', ['passed', 'broken'])).toBe('failed after 2 runs');
    expect(await here.testAll('c')).toBe('passed after 10 runs');
  });

  it('is repeated once after a void run, which stays on record and needs no fix', async () => {
    const here = machine();
    expect(await here.testAll('a', ['void', 'void'])).toBe('void after 2 runs');
    expect(await here.testAll('a', ['void', 'failed'])).toBe('failed after 2 runs');
    expect(await here.testAll('b', ['void'])).toBe('passed after 2 runs');
    expect(readHistory(here.file).filter(({ result }) => result === 'void')).toHaveLength(4);
  });

  it('continues after a crash has cut off the last line of the history', async () => {
    const here = machine();
    await here.testAll('a');
    appendFileSync(here.file, '{"suite":"e2e/tour","digest":"b","res');
    expect(await here.testAll('b')).toBe('passed after 1 runs');
    expect(readHistory(here.file).map(({ digest }) => digest)).toEqual(['a', 'b']);
  });
});
