import { describe, expect, it } from 'vitest';
import type { NodeSamples } from '../lab/record.ts';
import { judge, type Evidence } from './judge.ts';

const series = (everyMs: number): NodeSamples[] => [
  {
    node: 'a',
    cluster: 'duo',
    samples: Array.from({ length: 10_000 / everyMs }, (_, index) => ({
      at: index * everyMs,
      steady: index * everyMs,
      quorum: { quorate: true, expectedVotes: 2, totalVotes: 2, quorum: 1, deviceVotes: 0, flags: 1 },
    })),
  },
];

const evidence = (changes: Partial<Evidence> = {}): Evidence => ({
  end: 'done',
  thawed: null,
  series: series(50),
  from: 0,
  to: 10_000,
  vote: 'ok',
  givesVote: true,
  differences: [],
  mishaps: [],
  ...changes,
});
const outcome = (changes: Partial<Evidence>) => judge(evidence(changes)).outcome;

describe('A cell', () => {
  it.each([
    ['done', {}],
    ['undone', { end: 'undone' as const, vote: null }],
    ['undone', { end: 'cancelled' as const, vote: null }],
    ['frozen', { end: 'frozen' as const, thawed: 'undone' as const, vote: null }],
    ['done', { givesVote: false, vote: null }],
  ])('ends %s if everything is correct: %j', (expected, changes) => {
    expect(judge(evidence(changes))).toEqual({ outcome: expected, troubles: [], losses: 0 });
  });

  it.each([
    ['the job did not end (invariants 8, 15)', { end: null }],
    ['it stayed frozen (invariant 15)', { end: 'frozen' as const, thawed: 'frozen' as const }],
    ['it stayed frozen without an end (invariant 15)', { end: 'frozen' as const, thawed: null }],
    ['it is done without a vote', { vote: 'at-risk' }],
    ['it went on to be done without a vote', { end: 'frozen' as const, thawed: 'done' as const, vote: 'lost' }],
    ['files differ (invariants 9, 13)', { differences: ['duo-1: /etc/x: a → b'] }],
    ['the fault never came', { mishaps: ['the moment of the fault never came'] }],
  ])('fails if %s', (_, changes) => {
    expect(outcome(changes)).toBe('FAILED');
  });

  it('fails if the service cost a node its quorum (invariant 1), and says so', () => {
    const [one] = series(50);
    const samples = (one?.samples ?? []).map((sample, index) =>
      index === 40 && sample.quorum ? { ...sample, quorum: { ...sample.quorum, quorate: false } } : sample,
    );
    const verdict = judge(evidence({ series: [{ node: 'a', cluster: 'duo', samples }] }));
    expect(verdict).toMatchObject({ outcome: 'FAILED', losses: 1 });
    expect(verdict.troubles[0]).toMatch(/^a was not quorate for 50 ms, 2000 ms after the start/);
  });

  it('fails if there were too few samples', () => {
    const { outcome, troubles } = judge(evidence({ series: series(2_500) }));
    expect([outcome, troubles[0]]).toEqual(['FAILED', expect.stringMatching(/ was looked at \d+ times/)]);
  });
});
