import { describe, expect, it } from 'vitest';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import type { VoteState } from '../../../../src/votes/rules/vote-state.ts';
import { withForeignDevice } from '../../../../src/votes/rules/foreign-device.ts';
import type { ClusterViews } from '../../../../src/votes/rules/views.ts';
import { codes, found } from './findings-of.ts';
import {
  addressOf,
  faults,
  readingOfNode,
  staleArbiter,
  staleNode,
  withClients,
  withInventory,
  withoutArbiter,
  unchangedFor,
  world,
} from './worlds.ts';

describe('a cluster that is not onboarded', () => {
  it.each([
    ['two nodes with two_node', { nodeCount: 2, twoNode: true }, { withArbiter: 1, withoutArbiter: 1 }, 1],
    ['two nodes without it', { nodeCount: 2 }, { withArbiter: 0, withoutArbiter: 0 }, 2],
    ['three nodes', { nodeCount: 3 }, { withArbiter: 1, withoutArbiter: 1 }, 2],
    ['four nodes', { nodeCount: 4 }, { withArbiter: 1, withoutArbiter: 1 }, 3],
  ])('%s, healthy: at risk only because there is no device', (_world, condition, lossesSurvived, quorum) => {
    const state = voteState(world({ ...condition, device: null }));
    expect(state.state).toBe('at-risk');
    expect(codes(state)).toEqual(['no_device']);
    expect(state.lossesSurvived).toEqual(lossesSurvived);
    expect(state.votes).toEqual({
      expected: condition.nodeCount,
      total: condition.nodeCount,
      quorum,
      qdevice: 0,
    });
    expect(new Set(state.nodes.map((node) => node.qdevice))).toEqual(new Set(['not-registered']));
  });

  it('explains what two_node means for a network split', () => {
    const state = voteState(world({ nodeCount: 2, twoNode: true, device: null }));
    expect(found(state, 'no_device').message).toContain('only fencing decides');
    expect(found(state, 'no_device').params).toEqual({ nodeCount: 2, lossesSurvived: 1, twoNode: true });
  });

  it('needs no arbiter to be judged', () => {
    expect(codes(voteState(withoutArbiter(world({ nodeCount: 3, device: null }))))).toEqual(['no_device']);
  });

  it('loses its quorum like any other', () => {
    expect(voteState(world({ nodeCount: 2, device: null, partitions: [[1], [2]] })).state).toBe('lost');
    expect(voteState(world({ nodeCount: 4, device: null, down: [3, 4] })).state).toBe('lost');
    expect(voteState(world({ nodeCount: 5, device: null, down: [3, 4, 5] })).state).toBe('unknown');
  });

  it('two_node after a split: both nodes are quorate, which is reported', () => {
    const state = voteState(
      unchangedFor(1_000)(world({ nodeCount: 2, twoNode: true, device: null, partitions: [[1], [2]] })),
    );
    expect(state.state).toBe('lost');
    expect(codes(state)).toContain('two_quorate_partitions');
  });

  it('the last view of a node that has died since is no split brain', () => {
    const shape = { nodeCount: 2, twoNode: true, device: null };
    const after = world({ ...shape, down: [2] });
    const state = voteState({ ...after, nodes: [...after.nodes.slice(0, 1), ...world(shape).nodes.slice(1)] });
    expect(codes(state)).toContain('memberships_differ');
    expect(codes(state)).not.toContain('two_quorate_partitions');
    expect(codes(state)).not.toContain('split_brain_suspected');
  });

  it('two_node with one node dead: the survivor continues, and its quorum of 1 is correct', () => {
    const state = voteState(world({ nodeCount: 2, twoNode: true, device: null, down: [2] }));
    expect(codes(state)).toEqual(['one_failure_from_loss', 'no_device', 'node_unreachable', 'node_offline']);
    expect(state.votes).toEqual({ expected: 2, total: 1, quorum: 1, qdevice: 0 });
  });

  it('is one failure from loss if one of three nodes is down', () => {
    const state = voteState(world({ nodeCount: 3, device: null, down: [3] }));
    expect(found(state, 'one_failure_from_loss').params['failures']).toEqual([addressOf(1), addressOf(2)]);
  });

  it('with a device that was set up elsewhere: reported, but not trusted', () => {
    const foreign = withInventory((inventory) => ({ ...inventory, device: null }))(world({ nodeCount: 2 }));
    const state = voteState(foreign);
    expect(state.state).toBe('at-risk');
    expect(codes(state)).toContain('unexpected_device');
  });
});

describe('a registered cluster with a device from another tool', () => {
  const registered = withInventory((inventory) => ({
    ...inventory,
    device: null,
    nodes: inventory.nodes.map((node) => ({ ...node, nodeId: null })),
  }));
  const asFound = (evidence: ClusterViews): VoteState => voteState(withForeignDevice(registered(evidence)));

  it.each([2, 3, 4, 5])('has the state and the figures of an onboarded one: %i nodes', (nodeCount) => {
    const state = asFound(world({ nodeCount }));
    expect(codes(state)).toEqual(['unexpected_device']);
    expect({ ...state, findings: [] }).toEqual(voteState(world({ nodeCount })));
  });

  it.each([
    ['was not read', withoutArbiter],
    ['was read long ago', staleArbiter],
    ['serves another cluster of that name', withClients((all) => all.map((one) => ({ ...one, address: '10.9.9.9' })))],
  ])('is unknown if the stock qnetd %s (invariant 21)', (_, fault) => {
    const state = asFound(fault(world({ nodeCount: 2 })));
    expect(state).toMatchObject({ state: 'unknown', votes: { qdevice: 1 }, lossesSurvived: { withArbiter: null } });
    expect(codes(state)).toEqual(['unexpected_device', 'arbiter_not_read']);
  });

  it.each([2, 3, 4, 5])('is at risk if one of %i nodes is down, although its id was never read', (nodeCount) => {
    expect(asFound(world({ nodeCount, down: [2] })).state).toBe('at-risk');
  });

  it('is at risk if the device runs nowhere', () => {
    const down = faults(
      readingOfNode(1, 'device', 'down'),
      readingOfNode(2, 'device', 'down'),
    )(world({ nodeCount: 2 }));
    const state = asFound({ ...down, nodes: down.nodes.map((view) => ({ ...view, deviceIsConfigured: true })) });
    expect(state.state).toBe('at-risk');
    expect(codes(state)).toContain('qdevice_down');
  });

  it('is not said to have no device before a node has shown that', () => {
    const state = asFound(faults(staleNode(1), staleNode(2))(world({ nodeCount: 2 })));
    expect(codes(state)).toEqual(['no_fresh_node_view', 'node_view_stale', 'node_view_stale']);
    expect(codes(asFound(world({ nodeCount: 2, device: null })))).toEqual(['no_device']);
  });
});
