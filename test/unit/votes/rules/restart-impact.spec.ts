import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../../src/kernel/names.ts';
import { deviceFor } from '../../../../src/votes/rules/arithmetic.ts';
import { isSafe, restartImpactFrom } from '../../../../src/votes/rules/restart-impact.ts';
import type { NodeView } from '../../../../src/votes/rules/views.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import { whatIf } from '../../../../src/votes/rules/what-if.ts';
import { instant } from '../../../../src/kernel/time.ts';
import {
  faults,
  NOW,
  staleArbiter,
  staleNode,
  unreachable,
  withoutSshd,
  withOwnRow,
  withQuorum,
  withSystemState,
  world,
  type Condition,
  type Fault,
} from './worlds.ts';

const impactIn = (condition: Condition) => restartImpactFrom(world(condition));

describe('a cluster whose qnetd stops', () => {
  it.each([
    ['two nodes, both up', { nodeCount: 2 }, 'stays-quorate'],
    ['two nodes, one down', { nodeCount: 2, down: [2] }, 'would-lose'],
    ['four nodes, one down', { nodeCount: 4, down: [4] }, 'stays-quorate'],
    ['four nodes, two down', { nodeCount: 4, down: [3, 4] }, 'would-lose'],
    ['three nodes with lms, all up', { nodeCount: 3 }, 'stays-quorate'],
    ['three nodes with lms, one down', { nodeCount: 3, down: [1] }, 'would-lose'],
    ['two nodes, both down', { nodeCount: 2, down: [1, 2] }, 'not-known'],
    ['two nodes after a network split', { nodeCount: 2, partitions: [[1], [2]] }, 'would-lose'],
  ] as const)('%s', (_world, condition, impact) => {
    expect(impactIn(condition).impact).toBe(impact);
  });

  it('does not count on a node that is shutting down, also while the cluster is not ok', () => {
    const seen = withSystemState(1, 'stopping')(world({ nodeCount: 4, down: [4] }));
    expect(restartImpactFrom(seen)).toMatchObject({ impact: 'would-lose', reason: { code: 'host_going_down' } });
  });

  it.each([
    ['the arbiter is not seen: a node reports the votes', { nodeCount: 2 }, staleArbiter, 'stays-quorate'],
    ['one node is not seen: the other counts it as a member', { nodeCount: 2 }, staleNode(2), 'stays-quorate'],
    ['a node that it needs has stopped its sshd, as in a shutdown', { nodeCount: 2 }, withoutSshd(2), 'not-known'],
    ['a node that it does not need has done so', { nodeCount: 4 }, withoutSshd(2), 'stays-quorate'],
    ['no node is seen', { nodeCount: 2, down: [2] }, unreachable(1), 'not-known'],
  ] as const)('and %s', (_world, condition, blind, impact) => {
    const seen = blind(world(condition));
    expect(voteState(seen).state).toBe('unknown');
    expect(restartImpactFrom(seen).impact).toBe(impact);
  });

  it('says by how many votes', () => {
    expect(impactIn({ nodeCount: 2, down: [2] }).reason).toMatchObject({
      code: 'restart_loses_quorum',
      params: { votesWithoutDevice: 1, quorum: 2 },
    });
  });

  it('is not affected if it has already lost quorum', () => {
    const lost = { nodeCount: 2, partitions: [[1], [2]], arbiter: 'down' } as const;
    expect(impactIn(lost)).toMatchObject({ impact: 'lost', reason: { code: 'quorum_lost_already' } });
  });

  it('stays quorate only if the vote arithmetic agrees (invariant 5)', async () => {
    const conditions = fc.integer({ min: 2, max: 7 }).chain((nodeCount) =>
      fc.record({
        nodeCount: fc.constant(nodeCount),
        down: fc.uniqueArray(fc.integer({ min: 1, max: nodeCount }), { maxLength: nodeCount }),
        arbiter: fc.constantFrom('up' as const, 'down' as const),
      }),
    );
    await fc.assert(
      fc.property(conditions, (condition) => {
        const { impact } = impactIn(condition);
        const { nodeCount, down } = condition;
        const answer = whatIf({
          nodes: Array.from({ length: nodeCount }, (_, index) => (index + 1) as NodeId),
          device: deviceFor(nodeCount),
          tieBreaker: 'lowest',
          arbiter: 'down',
          down: down as NodeId[],
        });
        const survivors = answer.quorate.length;
        if (impact === 'stays-quorate') expect(survivors).toBeGreaterThan(0);
        if (impact === 'would-lose') expect(survivors).toBe(0);
      }),
    );
  });
});

/** A report from node 1 of two, just after the service read it. */
const reporting = (looked: Condition, reported: Condition, forge: Fault = (same) => same) => {
  const seen = world(looked);
  const push = { ...(forge(world(reported)).nodes[0] as NodeView), source: 'push' as const };
  return { ...seen, nodes: [...seen.nodes.map((view) => ({ ...view, at: instant(NOW - 1_000) })), push] };
};

describe('a report from an agent', () => {
  const whole = { nodeCount: 2 } as const;
  const half = { nodeCount: 2, down: [2] } as const;

  it.each<[string, Condition, Fault?]>([
    ['that all is well', whole],
    ['that it has two votes itself', half, withOwnRow(1, (row) => ({ ...row, votes: 2 }))],
    [
      'that it has two votes, and that the device’s do not count',
      half,
      faults(
        withOwnRow(1, (row) => ({ ...row, votes: 2 })),
        withQuorum(1, (status) => ({ ...status, device: status.device && { ...status.device, votes: 0 } })),
      ),
    ],
    ['that its total is higher', half, withQuorum(1, (status) => ({ ...status, totalVotes: 3 }))],
    ['that it has lost its quorum already', { ...half, arbiter: 'down' }],
  ])('never makes a restart safe: %s', (_, reported, forge) => {
    expect(restartImpactFrom(reporting(half, reported, forge)).impact).toBe('would-lose');
  });

  it('counts immediately if it is worse than the service’s reading', () => {
    expect(restartImpactFrom(reporting(whole, half)).impact).not.toBe('stays-quorate');
  });
});

describe('the verdict', () => {
  it('assumes that a cluster with unknown impact would lose quorum (invariant 21)', () => {
    const [stays, loses, unknown, lost] = [
      ...(['stays-quorate', 'would-lose', 'not-known', 'lost'] as const).map((impact) => ({ impact })),
    ];
    if (!stays || !loses || !unknown || !lost) expect.fail();
    expect(isSafe([])).toBe(true);
    expect(isSafe([stays, lost])).toBe(true);
    expect(isSafe([stays, unknown])).toBe(false);
    expect(isSafe([stays, loses])).toBe(false);
  });
});
