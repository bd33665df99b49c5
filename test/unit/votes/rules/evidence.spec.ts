import { describe, expect, it } from 'vitest';
import { instant } from '../../../../src/kernel/time.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import type { ClusterViews } from '../../../../src/votes/rules/views.ts';
import { codes } from './findings-of.ts';
import {
  withClients,
  withClusters,
  withStatus,
  LIMITS,
  NOW,
  staleNode,
  withOwnRow,
  withView,
  world,
} from './worlds.ts';

describe('several views of one node', () => {
  const healthy = world({ nodeCount: 2 });
  const [first, second] = healthy.nodes;
  if (!first || !second) throw new Error('two nodes have two views');
  const failedAttempt = {
    id: second.id,
    address: second.address,
    at: NOW,
    unreachable: {
      code: 'ssh_connect_timeout',
      severity: 'error',
      subject: second.address,
      message: 'It did not answer.',
      params: {},
    },
  } as const;
  const older = instant(NOW - 5000);

  it('a failed attempt voids the service’s earlier reading', () => {
    const state = voteState({ ...healthy, nodes: [first, { ...second, at: older }, failedAttempt] });
    expect(codes(state)).toContain('node_unreachable');
  });

  it('an unreachable node that pushes is listed as a source, but stays unreachable', () => {
    const state = voteState({ ...healthy, nodes: [first, failedAttempt, { ...second, at: older, source: 'push' }] });
    expect(codes(state)).toContain('node_unreachable');
    expect(state.sources.map(({ source, ageMs }) => [source, ageMs])).toEqual([
      ['arbiter', 0],
      ['node', 0],
      ['push', 5000],
    ]);
  });

  it('a push lowers the state if it is newer than our reading, and is superseded if it is older', () => {
    const bad = withOwnRow(2, (row) => ({ ...row, device: 'not-registered' }))(healthy).nodes[1] ?? second;
    const newerIsBad = { ...healthy, nodes: [first, { ...second, at: older }, { ...bad, source: 'push' as const }] };
    const newerIsGood = { ...healthy, nodes: [first, second, { ...bad, at: older, source: 'push' as const }] };
    expect(voteState(newerIsBad).state).toBe('at-risk');
    expect(codes(voteState(newerIsBad))).toContain('device_not_registered');
    expect(voteState(newerIsGood).state).toBe('ok');
  });

  it('our reading wins over a push from the same moment', () => {
    const bad = withOwnRow(2, (row) => ({ ...row, device: 'not-registered' }))(healthy).nodes[1] ?? second;
    const pushed = { ...bad, source: 'push' as const };
    expect(voteState({ ...healthy, nodes: [first, second, pushed] }).state).toBe('ok');
    expect(voteState({ ...healthy, nodes: [pushed, first, second] }).state).toBe('ok');
  });

  it('a view of a node outside the inventory is ignored', () => {
    const state = voteState({ ...healthy, nodes: [...healthy.nodes, { ...failedAttempt, id: 'another' }] });
    expect(state.state).toBe('ok');
  });

  it('stale sources are listed as stale', () => {
    const state = voteState(staleNode(2)(healthy));
    expect(state.sources.map((source) => source.fresh)).toEqual([true, true, false]);
    expect(state.sources[2]?.ageMs).toBe(LIMITS.nodeFreshMs + 1);
  });

  it('a view a little ahead of the clock is fresh and of age 0', () => {
    const state = voteState(withView(2, { at: instant(NOW + 40) })(healthy));
    expect(state.state).toBe('ok');
    expect(state.sources[2]).toEqual({ source: 'node', at: NOW + 40, ageMs: 0, fresh: true });
  });
});

describe('two nodes behind one address, reached by different ports', () => {
  const OUTSIDE = '198.51.100.7';
  const behindOne = (evidence: ClusterViews): ClusterViews => ({
    ...evidence,
    inventory: {
      ...evidence.inventory,
      nodes: evidence.inventory.nodes.map((node) => ({ ...node, address: OUTSIDE })),
    },
    nodes: evidence.nodes.map((view) => ({ ...view, address: OUTSIDE })),
  });
  const translated = withClients((clients) => clients.map((one, port) => ({ ...one, address: OUTSIDE, port })));

  it('are distinguished, so a healthy cluster is ok', () => {
    expect(voteState(behindOne(translated(world({ nodeCount: 2 }))))).toMatchObject({ state: 'ok', findings: [] });
  });

  it('and each has its own agent', () => {
    const healthy = behindOne(translated(world({ nodeCount: 2 })));
    const pushes = healthy.nodes.map((view, index) => ({
      ...view,
      source: 'push' as const,
      ...(index === 0 ? { at: instant(NOW - LIMITS.nodeFreshMs - 1) } : {}),
    }));
    expect(codes(voteState({ ...healthy, nodes: [...healthy.nodes, ...pushes] }))).toEqual(['agent_silent']);
  });
});

describe('the list of the arbiter and its status', () => {
  const nobody = withClusters(() => [])(world({ nodeCount: 2 }));
  const codesOf = (evidence: ClusterViews): string[] => codes(voteState(evidence));

  it('an empty list is trusted if the status also counts no clusters', () => {
    expect(codesOf(withStatus({})(nobody))).toContain('cluster_absent_at_arbiter');
  });

  it('an empty list is not trusted without a status, or if the status counts a cluster', () => {
    for (const evidence of [nobody, withStatus({ connectedClusters: 1, connectedClients: 2 })(nobody)]) {
      expect(codesOf(evidence)).toContain('arbiter_unreadable');
      expect(codesOf(evidence)).not.toContain('cluster_absent_at_arbiter');
    }
  });

  it('a status that is down or unreadable overrides the list', () => {
    const beside = (kind: 'down' | 'unknown'): ClusterViews => {
      const evidence = world({ nodeCount: 2 });
      const finding = {
        code: 'qnetd_down',
        severity: 'error',
        subject: 'arbiter',
        message: 'No.',
        params: {},
      } as const;
      return { ...evidence, arbiter: evidence.arbiter && { ...evidence.arbiter, status: { kind, finding } } };
    };
    expect(codesOf(beside('down'))).toContain('qnetd_down');
    expect(codesOf(beside('unknown'))).toContain('arbiter_unreadable');
  });
});
