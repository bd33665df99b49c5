import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Presence, State, VoteState } from '../../../../src/votes/rules/vote-state.ts';
import type { NodeView, ClusterViews } from '../../../../src/votes/rules/views.ts';
import { isUnproven } from '../../../../src/votes/rules/verdict.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { singleFaults } from './faulty-worlds.ts';
import {
  addressOf,
  faults,
  LIMITS,
  NOW,
  readingOfNode,
  staleArbiter,
  staleNode,
  unreachable,
  withInventory,
  withNet,
  withoutView,
  withView,
  world,
} from './worlds.ts';
import { repeats } from '../../../runner/selection.ts';

/** From best to worst; the last two are equally bad, because each forbids action. */
const BADNESS: Record<State | 'unseen', number> = { ok: 0, unseen: 1, 'at-risk': 2, unknown: 3, lost: 4 };
const ABSENCE: Record<Presence, number> = { present: 0, degraded: 1, unknown: 2, absent: 2 };

/** Unknown only because of missing views is better than an observed fault, since nothing observed is wrong. */
const badnessOf = ({ state, findings }: VoteState): number =>
  BADNESS[state === 'unknown' && !isUnproven(findings.map(({ code }) => code)) ? 'unseen' : state];

const isBetter = (a: VoteState, b: VoteState): boolean =>
  badnessOf(a) < badnessOf(b) || ABSENCE[a.presence] < ABSENCE[b.presence];

const NODES = 4;
const ids = [1, 2, 3, 4];

/** The service's own views: any fault, and any node stale, unreachable or never read. */
const looked: fc.Arbitrary<ClusterViews> = fc
  .record({
    down: fc.subarray(ids, { maxLength: 3 }),
    arbiter: fc.constantFrom<('up' | 'down')[]>('up', 'up', 'down'),
    wrong: fc.subarray([...singleFaults], { maxLength: 2 }),
    blind: fc.subarray(
      [
        staleArbiter,
        ...ids.flatMap((id) => [
          withoutView(id),
          staleNode(id),
          unreachable(id),
          readingOfNode(id, 'quorum', 'unreadable'),
        ]),
      ],
      { maxLength: 4 },
    ),
  })
  .map(({ down, arbiter, wrong, blind }) =>
    faults(...wrong.map(({ fault }) => fault), ...blind)(world({ nodeCount: NODES, down, arbiter })),
  );

const [healthyView] = world({ nodeCount: NODES }).nodes as [NodeView, ...NodeView[]];

/** Anything that a node's token allows it to send: any number of views of any age, real or invented. */
const pushes: fc.Arbitrary<NodeView[]> = fc.array(
  fc
    .record({
      from: looked,
      index: fc.integer({ min: 0, max: NODES - 1 }),
      ageMs: fc.integer({ min: -1_000, max: 2 * LIMITS.nodeFreshMs }),
      clockOffsetMs: fc.integer({ min: -1e9, max: 1e9 }),
    })
    .map(({ from, index, ageMs, clockOffsetMs }): NodeView => {
      const view = from.nodes[index] ?? from.nodes[0] ?? healthyView;
      return { ...view, at: instant(NOW - ageMs), source: 'push', clockOffsetMs };
    }),
  { minLength: 1, maxLength: 6 },
);

describe('a push can lower the state and never raise it (invariant 21)', () => {
  it('no combination of pushes and readings improves the state or the presence of the vote', async () => {
    await fc.assert(
      fc.property(looked, pushes, (evidence, pushed) => {
        const without = voteState(evidence);
        const beside = voteState({ ...evidence, nodes: [...evidence.nodes, ...pushed] });
        expect(isBetter(beside, without), `${without.state} became ${beside.state}`).toBe(false);
      }),
      { numRuns: repeats(1_500) },
    );
  });

  it('true pushes from a healthy cluster prove nothing without a reading', () => {
    const healthy = world({ nodeCount: NODES });
    const onlyPushed = healthy.nodes.map((view) => ({ ...view, source: 'push' as const }));
    expect(voteState({ ...healthy, nodes: onlyPushed }).state).toBe('unknown');
  });

  it('a lost quorum reported by every node counts before a reading confirms it', () => {
    const healthy = world({ nodeCount: 2 });
    const lost = world({ nodeCount: 2, partitions: [[1], [2]], arbiter: 'down' });
    const pushed = lost.nodes.map((view) => ({ ...view, source: 'push' as const }));
    const nodes = healthy.nodes.map((view) => ({ ...view, at: instant(NOW - 1_000) }));
    expect(voteState({ ...healthy, nodes: [...nodes, ...pushed] }).state).toBe('lost');
  });

  it('a reported fault counts immediately if the only other problem is a missing view', () => {
    const seen = staleArbiter(world({ nodeCount: 2 }));
    const pushed = world({ nodeCount: 2, arbiter: 'down' }).nodes.map((view) => ({ ...view, source: 'push' as const }));
    const looked = seen.nodes.map((view) => ({ ...view, at: instant(NOW - 1_000) }));
    expect(voteState({ ...seen, nodes: looked }).state).toBe('unknown');
    const told = voteState({ ...seen, nodes: [...looked, ...pushed] });
    expect([told.state, told.presence]).toEqual(['at-risk', 'absent']);
    // One node alone does not make the vote absent, and it does not make an unknown one degraded either.
    const byOne = voteState({ ...seen, nodes: [...looked, ...pushed.slice(0, 1)] });
    expect([byOne.state, byOne.presence]).toEqual(['at-risk', 'unknown']);
    expect(byOne.findings.map(({ code }) => code)).toEqual(
      expect.arrayContaining(['arbiter_view_stale', 'vote_not_cast']),
    );
  });

  it('a healthy report does not hide a fault found by a reading, even if a view is missing', () => {
    const seen = faults(staleArbiter, readingOfNode(1, 'device', 'down'))(world({ nodeCount: 2 }));
    const looked = seen.nodes.map((view) => ({ ...view, at: instant(NOW - 1_000) }));
    const pushed = { ...(world({ nodeCount: 2 }).nodes[0] as NodeView), source: 'push' as const };
    const told = voteState({ ...seen, nodes: [...looked, pushed] });
    expect(told.state).toBe('at-risk');
    expect(told.findings.map(({ code }) => code)).toContain('qdevice_down');
  });

  it('a report that makes the state worse does not also supply a figure that the readings lack', () => {
    const withoutId = withInventory((inventory) => ({
      ...inventory,
      nodes: inventory.nodes.map((node) => (node.nodeId === 2 ? { ...node, nodeId: null } : node)),
    }));
    const faulty = faults(
      withoutId,
      withNet(2, { tlsActive: { active: false, certificateSent: false } }),
    )(world({ nodeCount: NODES }));
    expect(voteState(faulty).lossesSurvived).toEqual({ withArbiter: 2, withoutArbiter: 1 });
    expect(voteState(withoutView(2)(faulty)).state).toBe('unknown');
    expect(voteState(withView(2, { source: 'push' })(faulty))).toMatchObject({
      state: 'at-risk',
      lossesSurvived: { withArbiter: null, withoutArbiter: null },
    });
  });

  it('a report that leaves the state as it is can still lower a figure', () => {
    const polled = world({ nodeCount: NODES, down: [4] });
    const pushed = faults(
      withNet(1, { state: 'connecting' }),
      withView(1, { source: 'push', at: instant(NOW + 1) }),
    )(polled);
    expect(voteState(polled).lossesSurvived.withArbiter).toBe(1);
    expect(
      voteState({ ...polled, nodes: [...polled.nodes, ...pushed.nodes.slice(0, 1)] }).lossesSurvived.withArbiter,
    ).toBeNull();
  });

  it('a push adds its findings if the state is already equally bad', () => {
    const cut = unreachable(1)(world({ nodeCount: NODES }));
    const pushed = readingOfNode(2, 'device', 'down')(world({ nodeCount: NODES })).nodes[1] as NodeView;
    const evidence = {
      ...cut,
      nodes: [...cut.nodes.map((view) => ({ ...view, at: instant(NOW - 1) })), { ...pushed, source: 'push' as const }],
    };
    const codes = voteState(evidence).findings.map(({ code }) => code);
    expect(codes).toEqual(expect.arrayContaining(['node_unreachable', 'qdevice_down']));
  });
});

describe('the clock of a node that pushes', () => {
  const pushedAt = (change: Partial<NodeView>): VoteState => {
    const healthy = world({ nodeCount: 2 });
    const [first] = healthy.nodes;
    return voteState({ ...healthy, nodes: [...healthy.nodes, { ...(first as NodeView), source: 'push', ...change }] });
  };

  it.each([-400 * 86_400_000, -31_000, 31_000, 9e12])(
    'is reported if it is %i ms off, without changing the state',
    (clockOffsetMs) => {
      const state = pushedAt({ clockOffsetMs });
      expect(state.state).toBe('ok');
      expect(state.findings).toMatchObject([{ code: 'node_clock_differs', severity: 'info', subject: addressOf(1) }]);
    },
  );

  it.each([-30_000, 0, 30_000])('is not reported if it is %i ms off', (clockOffsetMs) => {
    expect(pushedAt({ clockOffsetMs }).findings).toEqual([]);
  });

  it('a silent agent is reported without changing the state', () => {
    const state = pushedAt({ at: instant(NOW - LIMITS.nodeFreshMs - 1) });
    expect(state).toMatchObject({ state: 'ok', findings: [{ code: 'agent_silent', severity: 'info' }] });
  });
});
