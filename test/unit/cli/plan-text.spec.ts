import { describe, expect, it } from 'vitest';
import type { Plan } from '../../../client/umpire.ts';
import { planDetails, planSummary } from '../../../src/cli/jobs/plans.ts';

const step = (name: string, subjectName: string) => ({ name, title: name, subjectName, undo: 'nothing' });
const healthy = { expectedVotes: 3, quorum: 2, nodeVotes: 2, qdeviceVotes: 1, nodeLossesSurvived: 1 };
const rotation = {
  allowed: true,
  findings: [],
  changes: [],
  quorum: { now: healthy, after: healthy },
  steps: [
    step('issue', 'pve1'),
    step('issue', 'pve2'),
    ...['pve1', 'pve2'].flatMap((node) => [step('switch', node), step('verify', node)]),
  ],
} as unknown as Plan;

describe('a plan in the terminal', () => {
  it('counts each step once, as the dashboard does', () => {
    expect(planSummary('bakery', rotation)).toBe('bakery: ■■│◆, survives 1 loss. 3 steps, undone if one fails.');
  });

  it('shows which steps take one node after the other', () => {
    const rows = planDetails(rotation).split('\n').slice(1);
    expect(rows.map((row) => row.split(/ {2,}/).slice(0, 2).join(' on '))).toEqual([
      'issue on pve1, pve2',
      'switch on pve1',
      'verify on pve1',
      'switch on pve2',
      'verify on pve2',
    ]);
  });

  it('promises no votes if it is refused, since a node may be down', () => {
    expect(planSummary('bakery', { ...rotation, allowed: false })).toBe('bakery: Refused.');
  });
});
