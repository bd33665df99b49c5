import { describe, expect, it } from 'vitest';
import type { JobSummary } from '../../../client/umpire.ts';
import { outcomeOf } from '../../../src/cli/jobs/run-job.ts';

describe('the outcome of a job that has not worked', () => {
  it.each([
    ['verify', 'undone', 'failed, and nothing was changed'],
    ['verify', 'cancelled', 'was stopped, and nothing was changed'],
    ['rotate', 'undone', 'failed, and everything was restored'],
  ])('is for %s, if %s: %s', (kind, state, words) => {
    const job = { kind, state, clusterId: 'id', clusterName: 'duo', customerName: 'Bakery', finding: null };
    expect(outcomeOf(job as JobSummary)).toContain(words);
  });
});
