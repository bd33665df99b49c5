import { describe, expect, it } from 'vitest';
import { SampleRecord } from '../lab/record.ts';
import { until } from '../lab/waiting.ts';
import { failedOnlyForLateness } from './lateness.ts';

const reportOf = (...failures: readonly (readonly string[])[]): string =>
  JSON.stringify({
    testResults: [
      {
        message: '',
        assertionResults: [
          { status: 'passed', failureMessages: [] },
          ...failures.map((failureMessages) => ({ status: 'failed', failureMessages })),
        ],
      },
    ],
  });

const stackOf = async (fail: () => unknown): Promise<string> => {
  try {
    await fail();
  } catch (thrown) {
    return (thrown as Error).stack ?? '';
  }
  throw new Error('it was to fail');
};

const unseen = () => new SampleRecord([{ node: 'duo-1', cluster: 'duo', samples: [] }], 0, 9_000);
const inquorate = () => {
  const quorum = { quorate: false, expectedVotes: 3, totalVotes: 1, quorum: 2, deviceVotes: 0, flags: 0 };
  return new SampleRecord([{ node: 'duo-1', cluster: 'duo', samples: [{ at: 0, steady: 0, quorum }] }], 0, 9_000);
};

describe('A suite', () => {
  it('was only late if waits or tests timed out, or samples are missing', async () => {
    const waited = await stackOf(() => until('never', () => false, { withinMs: 1, everyMs: 1 }));
    const blind = await stackOf(() => unseen().assertNeverInquorate());
    const hung =
      'Error: Test timed out in 600000ms.\nIf this is a long-running test, pass a timeout value.\n    at x.ts:1:2';
    expect(failedOnlyForLateness(reportOf([waited], [blind]))).toBe(true);
    expect(failedOnlyForLateness(reportOf([hung]))).toBe(true);
  });

  it('that saw a node without quorum has failed, however late it was', async () => {
    const lost = await stackOf(() => inquorate().assertNeverInquorate());
    expect(lost).toContain('was not looked at');
    expect(failedOnlyForLateness(reportOf([lost]))).toBe(false);
  });

  it('with any other failure has failed', async () => {
    const waited = await stackOf(() => until('never', () => false, { withinMs: 1, everyMs: 1 }));
    const wrong = await stackOf(() => expect('frozen').toBe('done'));
    expect(failedOnlyForLateness(reportOf([waited], [wrong]))).toBe(false);
    expect(failedOnlyForLateness(reportOf([waited, wrong]))).toBe(false);
  });

  it.each(['', '{}', reportOf(), reportOf([])])('whose report does not say why it failed has failed: %j', (report) => {
    expect(failedOnlyForLateness(report)).toBe(false);
  });
});
