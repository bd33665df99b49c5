import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { instant } from '../../../../src/kernel/time.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import { hasTwoVotes, needsSecondReading } from '../../../../src/votes/rules/split-brain.ts';
import type { ClusterViews } from '../../../../src/votes/rules/views.ts';
import {
  addressOf,
  faults,
  NOW,
  readingOfNode,
  unchangedFor,
  unreachable,
  withClients,
  withClusters,
  withForcedVotes,
  withHold,
  withInventory,
  withNet,
  withoutArbiter,
  withOwnRow,
  withQuorum,
  withView,
  world,
  type Fault,
} from './worlds.ts';

const DUO = world({ nodeCount: 2 });
const readTwice = unchangedFor(500);

const unlisted = (...ids: number[]): Fault =>
  withClients((clients) => clients.filter(({ nodeId }) => !ids.includes(nodeId)));
const elsewhere = (id: number): Fault => faults(withNet(id, { port: 5410 }), unlisted(id));
const quorate = (id: number): Fault =>
  withQuorum(id, (status) => ({ ...status, quorate: true, activityBlocked: false, flags: ['Quorate', 'Qdevice'] }));

const firstOf = (evidence: ClusterViews) => voteState(evidence).findings[0];
const codesOf = (evidence: ClusterViews): string[] => voteState(evidence).findings.map(({ code }) => code);

/** The service cannot reach the nodes, and knows them only from their agents. */
const byAgentsOnly: Fault = (evidence) => ({
  ...evidence,
  nodes: [
    ...faults(unreachable(1), unreachable(2))(evidence).nodes,
    ...evidence.nodes.map((view) => ({ ...view, source: 'push' as const })),
  ],
});

describe('two quorate partitions', () => {
  const split = faults(quorate(2), readTwice)(world({ nodeCount: 2, partitions: [[1], [2]] }));

  it('are the worst state and the first finding, with the side to stop', () => {
    expect(voteState(split)).toMatchObject({ state: 'lost', lossesSurvived: { withArbiter: null } });
    expect(firstOf(split)).toMatchObject({
      code: 'two_quorate_partitions',
      message: expect.stringContaining(`stop ${addressOf(2)} now. Run "systemctl poweroff --force" there`),
    });
  });

  const quad = faults(quorate(1), readTwice)(world({ nodeCount: 4, partitions: [[1], [2, 3, 4]] }));
  it.each<[string, ClusterViews, number[], string]>([
    ['the side that the recorded qnetd refuses', split, [2], 'recorded-qnetd'],
    ['the side with the vote, if the other runs alone', withForcedVotes(2, 'alone')(split), [1], 'runs-alone'],
    ['the side at another qnetd', elsewhere(1)(split), [1], 'recorded-qnetd'],
    [
      'the side at another qnetd, even if it is larger',
      faults(elsewhere(2), elsewhere(3), elsewhere(4))(quad),
      [2, 3, 4],
      'recorded-qnetd',
    ],
    [
      'a member of that side that cannot be read',
      faults(unlisted(2, 3, 4), unreachable(4))(quad),
      [2, 3, 4],
      'recorded-qnetd',
    ],
    ['the smaller side, without a view of the arbiter', withoutArbiter(quad), [1], 'larger'],
    ['the higher node id, if the sides are equal', withoutArbiter(split), [2], 'lowest-node-id'],
  ])('stop %s', (_, evidence, stop, reason) => {
    expect(firstOf(evidence)).toMatchObject({
      code: 'two_quorate_partitions',
      params: { stop: stop.map(addressOf), reason },
    });
  });

  it('count when only agents report them', () => {
    expect(firstOf(byAgentsOnly(split))?.code).toBe('two_quorate_partitions');
    expect(needsSecondReading(voteState(byAgentsOnly(unchangedFor(0)(split))))).toBe(true);
  });

  it('do not include a node that waits for its device, and prints the old members meanwhile', () => {
    const [, waiting] = DUO.nodes;
    const stalled = readTwice({ ...split, nodes: split.nodes.with(1, waiting ?? expect.fail()) });
    expect(voteState(stalled).state).toBe('at-risk');
  });
});

describe('nodes on two qnetds', () => {
  const apart = faults(elsewhere(2), readTwice)(DUO);

  it('are the worst state before any cut, and name the repair', () => {
    const evidence = withInventory((inventory) => ({ ...inventory, path: 'Hansen & Co/c1' }))(apart);
    expect(voteState(evidence).state).toBe('lost');
    expect(firstOf(evidence)).toMatchObject({
      code: 'nodes_on_two_qnetds',
      message: expect.stringContaining(`Run "umpire reconcile 'Hansen & Co/c1'"`),
      params: { stop: [addressOf(2)], keep: [addressOf(1)], reason: 'recorded-qnetd' },
    });
  });

  it('include a device that has lost its connection and kept its vote', () => {
    expect(firstOf(withNet(2, { state: 'connecting' })(apart))?.code).toBe('nodes_on_two_qnetds');
  });

  it('leave out a device that only tries to connect', () => {
    const trying = withNet(2, { state: 'connecting', pollTimer: { running: true, castVote: false } });
    expect(voteState(trying(apart)).state).toBe('at-risk');
  });

  it('are not two addresses of one qnetd, even while its list is older than the connection', () => {
    const byName = faults(withNet(2, { host: 'arbiter.example' }), readTwice)(DUO);
    expect(voteState(byName).state).toBe('ok');
    const earlier = unchangedFor(9_000)(unlisted(2)(DUO)).arbiter ?? expect.fail();
    const arbiter = { ...earlier, unchanged: { from: instant(NOW - 9_000), to: instant(NOW - 4_000) } };
    expect(firstOf({ ...byName, arbiter })?.code).toBe('split_brain_suspected');
  });

  it('behind one address are reported once the device must have noticed a broken connection', () => {
    const missing = unlisted(2)(DUO);
    expect(voteState(unchangedFor(20_000)(missing)).state).toBe('at-risk');
    expect(needsSecondReading(voteState(missing))).toBe(true);
    expect(firstOf(unchangedFor(25_000)(missing))?.code).toBe('nodes_on_two_qnetds');
    expect(needsSecondReading(voteState(unchangedFor(25_000)(withClusters((all) => all.slice(1))(DUO))))).toBe(false);
  });

  it('are never reported for a hand-over, however slow and late its readings are', async () => {
    const ms = fc.nat(20_000);
    await fc.assert(
      fc.property(ms, ms, ms, ms, ms, (askedBefore, oldSince, arrivedAfter, repeatedAfter, delay) => {
        const handOver = NOW - 60_000;
        // Node 1 was last asked before the hand-over, even if its answer arrived after all others.
        const before = withView(1, {
          at: instant(handOver + delay),
          unchanged: { from: instant(handOver - askedBefore - oldSince), to: instant(handOver - askedBefore) },
        });
        const from = instant(handOver + arrivedAfter);
        const after = withView(2, { unchanged: { from, to: instant(from + repeatedAfter) } });
        const vote = voteState(faults(before, after)(apart));
        return !hasTwoVotes(vote) && needsSecondReading(vote);
      }),
    );
  });
});

describe('a held device', () => {
  const stopped = faults(
    withOwnRow(2, (row) => ({ ...row, device: 'not-registered' })),
    readingOfNode(2, 'device', 'down'),
    unlisted(2),
  )(DUO);
  const held = withHold(2, 'lasting')(stopped);
  const adviceIn = (evidence: ClusterViews): string =>
    voteState(evidence)
      .findings.map(({ message }) => message)
      .join('\n');

  it('is to be repaired by a job, and not started', () => {
    expect(adviceIn(stopped)).toContain('umpire start-device');
    expect(adviceIn(held)).not.toMatch(/start-device|systemctl (start|enable)/);
    expect(adviceIn(held)).toContain('Run "umpire reconcile c1"');
    expect(adviceIn(withInventory((inventory) => ({ ...inventory, hasJob: true }))(held))).toContain(
      'run "umpire retry c1"',
    );
  });

  it('is only mentioned while the hand-over may still be under way', () => {
    const codes = codesOf(withHold(2, 'brief')(stopped));
    expect(codes).toContain('device_in_hand_over');
    expect(codes).not.toContain('device_held');
    expect(codes).not.toContain('qdevice_down');
  });

  it('is reported while it still runs, because it would not start again', () => {
    expect(codesOf(withHold(2, 'lasting')(DUO))).toEqual(['device_held']);
  });

  it('stays held when an older agent reports later, and says nothing about it', () => {
    const reports = stopped.nodes.map((view) => ({ ...view, source: 'push' as const, at: instant(NOW + 1) }));
    expect(codesOf({ ...held, nodes: [...held.nodes, ...reports] })).toEqual(codesOf(held));
  });

  it('is reported by an agent alone', () => {
    expect(codesOf(byAgentsOnly(held))).toContain('device_held');
  });
});
