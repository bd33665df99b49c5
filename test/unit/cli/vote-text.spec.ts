import { expect, it } from 'vitest';
import type { ClusterWithVote, Vote } from '../../../client/umpire.ts';
import { countOf } from '../../../src/kernel/vote-count.ts';
import { troubleText } from '../../../src/cli/terminal/incidents.ts';

it('says for how long a cluster has been in its state only if that is known', () => {
  const diagnosis = { what: 'What.', meaning: 'Meaning.', next: 'Next.', action: null };
  const cluster = { name: 'duo', customerName: 'ACME', vote: { state: 'unknown', since: null, diagnosis } };
  const trouble = { total: 1, first: [cluster as ClusterWithVote], inMaintenance: [] };
  expect(troubleText(trouble)).toMatch(/^ACME\/duo {2}◌ unknown\n/);
});

it('promises no loss that a cluster survives while its vote is unknown', () => {
  const votes = { total: 3, expected: 3, quorum: 2, qdevice: 1 };
  const vote = { state: 'unknown', votes, lossesSurvived: { withArbiter: 1, withoutArbiter: 0 } } as Vote;
  expect(countOf(vote)).toBe('3 of 3 votes, 2 needed, unknown what it survives');
});
