import { appendFileSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readHistory } from './history.ts';
import { historyFileIn, runOnRecord } from './run-on-record.ts';
import { logFileOf, type Outcome } from './run-suite.ts';
import type { Suite } from './suite.ts';

const TOUR: Suite = { name: 'e2e/tour', argv: [], needs: [], cores: 1, limitMinutes: 1 };

/** A machine on which `test:all` is started again and again. */
const machine = (suite = TOUR) => {
  const directory = mkdtempSync(join(tmpdir(), 'results-'));
  return {
    file: historyFileIn(directory),
    /** @param results of its first runs; all others pass */
    async testAll(digest: string, results: Outcome['result'][] = [], { isNamed = false, digestAfter = digest } = {}) {
      let runs = 0;
      const { result } = await runOnRecord(suite, {
        directory,
        digest: () => (runs === 0 ? digest : digestAfter),
        isNamed: () => isNamed,
        run: () => {
          const outcome = { suite: suite.name, result: results[runs++] ?? 'passed', seconds: 1 };
          writeFileSync(logFileOf(directory, suite.name), `it ${outcome.result}`);
          return Promise.resolve(outcome);
        },
      });
      return `${result} after ${runs} runs`;
    },
  };
};

describe('A suite of test:all', () => {
  it('runs only if it has not passed on these files', async () => {
    const here = machine();
    expect(await here.testAll('a')).toBe('passed after 1 runs');
    expect(await here.testAll('a')).toBe('passed after 0 runs');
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

  it('is not repeated after a failure until something was changed, and must then pass ten times', async () => {
    const here = machine();
    expect(await here.testAll('a', ['failed'])).toBe('failed after 1 runs');
    expect(await here.testAll('a')).toBe('failed after 0 runs');
    expect(await here.testAll('b', ['passed', 'passed', 'passed', 'stopped'])).toBe('stopped after 4 runs');
    expect(await here.testAll('b')).toBe('passed after 7 runs');
    expect(await here.testAll('c')).toBe('passed after 1 runs');
  });

  it('starts counting again after another failure', async () => {
    const here = machine();
    await here.testAll('a', ['failed']);
    expect(await here.testAll('b', ['passed', 'failed'])).toBe('failed after 2 runs');
    expect(await here.testAll('c')).toBe('passed after 10 runs');
  });

  it('runs ten times on the same files if it is named, because the machine may have been the cause', async () => {
    const here = machine();
    await here.testAll('a', ['failed']);
    expect(await here.testAll('a', [], { isNamed: true })).toBe('passed after 10 runs');
  });

  it('keeps a failure and its log on record after it has passed', async () => {
    const here = machine();
    await here.testAll('a', ['failed']);
    await here.testAll('b');
    const [failure] = readHistory(here.file);
    expect(failure).toMatchObject({ suite: 'e2e/tour', digest: 'a', result: 'failed' });
    expect(readFileSync(failure?.log ?? '', 'utf8')).toBe('it failed');
  });

  it('passes once after a failure if it is a static check', async () => {
    const here = machine({ ...TOUR, name: 'lint', isStatic: true });
    await here.testAll('a', ['failed']);
    expect(await here.testAll('b')).toBe('passed after 1 runs');
  });

  it('continues after a crash has cut off the last line of the history', async () => {
    const here = machine();
    await here.testAll('a');
    appendFileSync(here.file, '{"suite":"e2e/tour","digest":"b","res');
    expect(await here.testAll('b')).toBe('passed after 1 runs');
    expect(readHistory(here.file).map(({ digest }) => digest)).toEqual(['a', 'b']);
  });
});
