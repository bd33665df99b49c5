import { describe, expect, it } from 'vitest';
import type { Subject } from '../../../src/incidents/rules/alert-cause.ts';
import type { Facts } from '../../../src/incidents/rules/facts.ts';
import { voteReasonsIn } from '../../../src/incidents/rules/vote-reasons.ts';
import { instant, SECOND_MS } from '../../../src/kernel/time.ts';

const at = (second: number) => instant(1e6 + second * SECOND_MS);

/** Umpire has been cut off since second 0, and it is second 400. */
const reasonsIfAbsentSince = (second: number) => {
  const subject = {
    id: 'duo',
    customer: { id: 'bakery', name: 'Bakery' },
    nodes: [],
    findings: [{ code: 'cluster_absent_at_arbiter' }],
    voteChangedAt: at(second),
  } as unknown as Subject;
  const facts = { now: at(400), subjects: new Map([['duo', subject]]) } as unknown as Facts;
  return voteReasonsIn([{ code: 'umpire_cut_off', clusterId: 'duo', arbiterId: 'north', since: at(0) }], facts).get(
    'duo',
  );
};

describe('an arbiter that does not list a cluster while Umpire is cut off', () => {
  it('has failed if Umpire has been reading it meanwhile', () => {
    expect(reasonsIfAbsentSince(30)).toEqual(['arbiter_failed']);
  });

  it('is not blamed for being the first host that answers again', () => {
    expect(reasonsIfAbsentSince(399)).toBeUndefined();
  });
});
