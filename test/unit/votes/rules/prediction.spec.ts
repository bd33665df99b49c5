import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../../src/kernel/names.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { deviceFor, quorumNeeded } from '../../../../src/votes/rules/arithmetic.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import type { Failure } from '../../../../src/votes/rules/prediction.ts';
import type { ClusterViews } from '../../../../src/votes/rules/views.ts';
import { answerWhatIf, type StartingPoint, type WhatIfAnswer } from '../../../../src/votes/rules/what-if-answer.ts';
import { repeats } from '../../../runner/selection.ts';
import { walkQnetd } from './qnetd-walk.ts';
import {
  arbiterReading,
  faults,
  NOW,
  readingOfNode,
  staleArbiter,
  staleNode,
  subsetsOf,
  unreachable,
  upTo,
  withClient,
  withClients,
  withDevice,
  withInventory,
  withNet,
  withoutArbiter,
  withOwnRow,
  withQuorum,
  withRouterOn,
  world,
  type Condition,
  type Fault,
} from './worlds.ts';

const ids = (...numbers: number[]): NodeId[] => numbers as NodeId[];

const ask = (evidence: ClusterViews, failure: Failure, from: StartingPoint = 'now'): WhatIfAnswer => {
  const result = answerWhatIf(evidence, from, failure);
  return result.ok ? result.value : expect.fail(result.findings.map(({ message }) => message).join('\n'));
};

describe('a failure on top of what is broken (invariant 35)', () => {
  it.each<[string, Condition, Failure, WhatIfAnswer['verdict'], number[]]>([
    [
      'lms has refused the node that would win the tie',
      { nodeCount: 3, partitions: [[1], [2, 3]] },
      { down: ids(2) },
      'loses-quorum',
      [],
    ],
    ['the other node is off', { nodeCount: 2, down: [2] }, { down: ids(1) }, 'loses-quorum', []],
    ['a node is off, and the arbiter fails', { nodeCount: 2, down: [2] }, { isArbiterDown: true }, 'loses-quorum', []],
    ['the node is off already', { nodeCount: 2, down: [2] }, { down: ids(2) }, 'keeps-quorum', [1]],
    ['the arbiter is off', { nodeCount: 2, arbiter: 'down' }, { down: ids(2) }, 'loses-quorum', []],
    ['the survivor has no device', { nodeCount: 2, disconnected: [1] }, { down: ids(2) }, 'loses-quorum', []],
    ['the node without a device fails', { nodeCount: 2, disconnected: [1] }, { down: ids(1) }, 'keeps-quorum', [2]],
    [
      'the tie-breaker has no device',
      { nodeCount: 2, disconnected: [1] },
      { sides: [ids(1), ids(2)] },
      'keeps-quorum',
      [2],
    ],
    ['one of two survivors has no device', { nodeCount: 3, disconnected: [1] }, { down: ids(2) }, 'partly', [3]],
    [
      'the sides leave out a dead node',
      { nodeCount: 4, down: [4] },
      { sides: [ids(1), ids(2, 3)] },
      'keeps-quorum',
      [2, 3],
    ],
    [
      'the sides name a dead node',
      { nodeCount: 4, down: [1] },
      { sides: [ids(1, 2), ids(3, 4)] },
      'keeps-quorum',
      [3, 4],
    ],
  ])('%s', (_, condition, failure, verdict, quorate) => {
    expect(ask(world(condition), failure)).toMatchObject({ verdict, quorate, from: 'now', asOf: NOW });
  });

  it('names what is broken already, by the names of the nodes', () => {
    const named = withInventory((inventory) => ({
      ...inventory,
      nodes: inventory.nodes.map((node) => ({ ...node, name: `pve-${node.nodeId}` })),
    }));
    const { reasons } = ask(named(world({ nodeCount: 4, down: [4], disconnected: [1] })), { down: ids(3) });
    expect(reasons.map(({ text }) => text)).toEqual([
      'Already down: pve-4.',
      'The quorum device on pve-1 is not connected to the arbiter, so the vote does not count there.',
      '5 votes are expected, so 3 are needed for quorum.',
      'ffsplit: pve-1 and pve-2 are half of the 4 configured nodes and no other partition is as large, so the vote goes to pve-2.',
      'pve-1 sees pve-1 and pve-2 and counts 2 of the 3 votes it needs: not quorate.',
      'pve-2 sees pve-1 and pve-2 and counts 3 of the 3 votes it needs: quorate.',
    ]);
  });

  it('refuses sides that leave out a running node', () => {
    const { findings } = answerWhatIf(world({ nodeCount: 3 }), 'now', { sides: [ids(1), ids(2)] });
    expect(findings).toMatchObject([{ code: 'what_if_bad_partitions' }]);
  });
});

describe('a router that is a guest on node 1 (invariant 38)', () => {
  it.each<[nodeCount: number, down: number[], StartingPoint, WhatIfAnswer['verdict']]>([
    [2, [1], 'now', 'loses-quorum'],
    [2, [1], 'healthy', 'loses-quorum'],
    [2, [2], 'now', 'keeps-quorum'],
    [3, [1], 'now', 'loses-quorum'],
    [4, [1], 'now', 'keeps-quorum'],
    [4, [1, 2], 'now', 'loses-quorum'],
  ])('of %i nodes, with %j down, from %s: %s, with one warning', (nodeCount, down, from, verdict) => {
    expect(ask(withRouterOn(1)(world({ nodeCount })), { down: ids(...down) }, from)).toMatchObject({
      verdict,
      findings: [{ code: 'router_is_a_guest', severity: 'warning' }],
    });
  });
});

describe('a cluster whose state is not known (invariant 35)', () => {
  it.each<[string, Fault]>([
    ['no node was read recently', faults(staleNode(1), staleNode(2))],
    ['the arbiter was not read recently', staleArbiter],
    ['the arbiter cannot be read', arbiterReading('unreadable')],
    ['the arbiter does not list a node that says it is connected', withClients((clients) => clients.slice(1))],
    ['the arbiter lists a node whose device is stopped', readingOfNode(1, 'device', 'down')],
    ['the arbiter refuses a vote that the node counts', withClient(1, { vote: { sent: 'nack', stands: 'nack' } })],
    ['the arbiter has not decided', withClient(1, { vote: { sent: 'waitForReply', stands: 'ack' } })],
    ['the arbiter has other members', withClient(1, { membership: ids(1) })],
    [
      'the arbiter has the same members in another ring',
      withClient(1, { ringId: { representative: 1, sequence: 'ff' } }),
    ],
    [
      'a node has the same members in another ring',
      withQuorum(2, (status) => ({ ...status, ringId: { representative: 1, sequence: 'ff' } })),
    ],
    [
      'a device has a ring with another representative',
      withDevice(2, (status) => ({ ...status, ringId: { representative: 2, sequence: '12' } })),
    ],
    [
      'corosync is stopped on a node that the other still lists',
      faults(readingOfNode(2, 'quorum', 'down'), readingOfNode(2, 'device', 'down')),
    ],
    ['the arbiter lists a node whose device has lost the connection', withNet(1, { state: 'connecting' })],
    [
      'the arbiter lists a node whose device is not registered',
      withOwnRow(1, (row) => ({ ...row, device: 'not-registered' })),
    ],
    ['the arbiter lists a node twice', withClients((clients) => [...clients, ...clients.slice(0, 1)])],
    ['the nodelist has another node', withClient(1, { configuredNodes: ids(1, 2, 3) })],
    ['the nodes require different votes', withQuorum(1, (status) => ({ ...status, quorum: 1 }))],
    [
      'it uses auto_tie_breaker',
      withQuorum(1, (status) => ({ ...status, flags: [...status.flags, 'AutoTieBreaker'] })),
    ],
  ])('has neither an answer nor a figure if %s', (_, fault) => {
    const evidence = fault(world({ nodeCount: 2 }));
    expect(ask(evidence, { down: ids(2) })).toMatchObject({ verdict: 'unknown', quorate: [], outcomes: [] });
    expect(voteState(evidence).lossesSurvived.withArbiter).toBeNull();
    expect(ask(evidence, { down: ids(2) }, 'healthy')).toMatchObject({ verdict: 'keeps-quorum', quorate: [1] });
  });

  it('is warned about at once, while the arbiter still lists a dead node as a member', () => {
    const now = world({ nodeCount: 2, down: [2] });
    const { findings, lossesSurvived } = voteState(withClient(1, { membership: ids(1, 2) })(now));
    expect(findings.map(({ code }) => code)).toContain('one_failure_from_loss');
    expect(lossesSurvived.withArbiter).toBeNull();
  });

  it('still has an answer that does not depend on what is missing', () => {
    expect(ask(staleArbiter(world({ nodeCount: 2 })), { isArbiterDown: true }).quorate).toEqual([1, 2]);
    expect(ask(unreachable(1)(world({ nodeCount: 2 })), { down: ids(2) }).quorate).toEqual([1]);
  });
});

describe('for any condition and any failure (invariant 35)', () => {
  const RUNS = { numRuns: repeats(2_500) };

  /** `places`: 0 for a node that is down, otherwise the number of its side. */
  const sidesOf = (places: readonly number[]): NodeId[][] =>
    [1, 2].map((side) => upTo(places.length).filter((id) => places[id - 1] === side)).filter((side) => side.length > 0);

  const cases = fc.integer({ min: 2, max: 6 }).chain((nodeCount) => {
    const nodes = upTo(nodeCount);
    const places = fc.array(fc.constantFrom(0, 1, 1, 1, 1, 2), { minLength: nodeCount, maxLength: nodeCount });
    const downIn = (chosen: readonly number[]): NodeId[] => nodes.filter((id) => chosen[id - 1] === 0);
    const rarely = fc.constantFrom(false, false, false, true);
    const condition = fc
      .tuple(places, fc.subarray(nodes, { maxLength: 2 }), rarely)
      .map(([chosen, disconnected, isArbiterDown]) => ({
        nodeCount,
        down: downIn(chosen),
        partitions: sidesOf(chosen),
        disconnected,
        arbiter: isArbiterDown ? ('down' as const) : ('up' as const),
      }));
    const failure = fc
      .tuple(places, rarely)
      .map(([chosen, isArbiterDown]) => ({ down: downIn(chosen), sides: sidesOf(chosen), isArbiterDown }));
    const blindSpots = fc.subarray([staleArbiter, withoutArbiter, ...nodes.map(unreachable), ...nodes.map(staleNode)], {
      maxLength: 3,
    });
    return fc.record({ condition, failure, blindSpots });
  });
  type Case = typeof cases extends fc.Arbitrary<infer Value> ? Value : never;

  /** The nodes that qnetd, client by client, and votequorum would leave quorate. */
  const quorateInTruth = (condition: Case['condition'], { down = [], sides, isArbiterDown }: Failure): NodeId[] => {
    const { nodeCount, disconnected } = condition;
    const device = deviceFor(nodeCount);
    const partitions = condition.partitions
      .flatMap((partition) =>
        (sides ?? [partition]).map((side) => side.filter((id) => partition.includes(id) && !down.includes(id))),
      )
      .filter((partition) => partition.length > 0);
    const ballot = { device, configured: upTo(nodeCount), disconnected, tieBreaker: 'lowest' } as const;
    const activePartition = walkQnetd({ ...ballot, partitions: condition.partitions, activePartition: null });
    const granted =
      isArbiterDown || condition.arbiter === 'down' ? [] : walkQnetd({ ...ballot, partitions, activePartition });
    // lms does not decide again for a node that it has refused.
    const holders = granted.filter((id) => device.algorithm !== 'lms' || activePartition.includes(id));
    const quorum = quorumNeeded({ nodeCount, device, twoNode: false });
    return partitions
      .flatMap((partition) =>
        partition.filter((id) => partition.length + (holders.includes(id) ? device.votes : 0) >= quorum),
      )
      .toSorted((a, b) => a - b);
  };

  it('the answer is known and true if a node is quorate and all that run were read', async () => {
    await fc.assert(
      fc.property(cases, ({ condition, failure }) => {
        fc.pre(quorateInTruth(condition, {}).length > 0);
        const { verdict, quorate } = ask(world(condition), failure);
        expect(verdict).not.toBe('unknown');
        expect(quorate).toEqual(quorateInTruth(condition, failure));
      }),
      RUNS,
    );
  });

  it('a missing view may make the answer unknown, but never calls a node quorate that would not be', async () => {
    await fc.assert(
      fc.property(cases, ({ condition, failure, blindSpots }) => {
        const { quorate } = ask(faults(...blindSpots)(world(condition)), failure);
        expect(quorateInTruth(condition, failure)).toEqual(expect.arrayContaining([...quorate]));
      }),
      RUNS,
    );
  });

  it('the figure is the most nodes that the quorate partition can lose, whichever they are', async () => {
    await fc.assert(
      fc.property(cases, ({ condition }) => {
        const [first] = quorateInTruth(condition, {});
        const partition = condition.partitions.find((one) => one.some((id) => id === first));
        const subsets = subsetsOf(partition ?? []);
        const figure = (isArbiterDown: boolean): number | null => {
          if (!partition) return null;
          const fatal = subsets.filter((down) => {
            const quorate = quorateInTruth(condition, { down, isArbiterDown });
            return (
              down.length === partition.length || partition.some((id) => !down.includes(id) && !quorate.includes(id))
            );
          });
          return Math.max(0, Math.min(...fatal.map((down) => down.length)) - 1);
        };
        expect(voteState(world(condition)).lossesSurvived).toEqual({
          withArbiter: figure(false),
          withoutArbiter: figure(true),
        });
      }),
      RUNS,
    );
  });

  it('the answer from a healthy cluster ignores the damage', async () => {
    await fc.assert(
      fc.property(cases, ({ condition, failure, blindSpots }) => {
        const healthy = ask(world({ nodeCount: condition.nodeCount }), failure);
        expect(ask(faults(...blindSpots)(world(condition)), failure, 'healthy').outcomes).toEqual(healthy.outcomes);
      }),
      RUNS,
    );
  });

  it('agents that report a healthy cluster improve neither the answer nor the figure', async () => {
    await fc.assert(
      fc.property(cases, ({ condition, failure, blindSpots }) => {
        const polled = faults(...blindSpots)(world(condition));
        const pushes = world({ nodeCount: condition.nodeCount }).nodes.map((view) => ({
          ...view,
          source: 'push' as const,
          at: instant(NOW + 1),
        }));
        const reported = { ...polled, nodes: [...polled.nodes, ...pushes] };
        if (ask(reported, failure).verdict === 'keeps-quorum')
          expect(ask(polled, failure).verdict).toBe('keeps-quorum');
        const figure = (evidence: ClusterViews): number => voteState(evidence).lossesSurvived.withArbiter ?? -1;
        expect(figure(reported)).toBeLessThanOrEqual(figure(polled));
      }),
      RUNS,
    );
  });
});
