import { describe, expect, it } from 'vitest';
import { assessCluster } from '../../../src/diagnosis/rules/assess-cluster.ts';
import { instant } from '../../../src/kernel/time.ts';
import { voteState } from '../../../src/votes/rules/evaluate-vote.ts';
import { awaitsReading, hasProbablyStopped, needsSecondReading } from '../../../src/votes/rules/split-brain.ts';
import type { ClusterViews, NodeView } from '../../../src/votes/rules/views.ts';
import { anyError } from '../any-finding.ts';
import {
  addressOf,
  faults,
  NOW,
  readingOfNode,
  unchangedFor,
  unreachable,
  withClient,
  withClients,
  withQuorum,
  world,
  type Fault,
} from '../votes/rules/worlds.ts';
import { DUO } from './duo.ts';

const causesOf = (views: ClusterViews, isTunnelOpen = false): string[] => {
  const vote = voteState(views);
  const assessment = assessCluster({
    ...DUO,
    nodes: [1, 2].map((id) => ({
      subject: addressOf(id),
      name: `duo-${id}`,
      isTunnelOpen,
      isRefused: false,
      login: null,
    })),
    qnetd: { port: 5410, unit: 'umpire-qnetd@5410.service' },
    vote: { ...vote, arbiterVote: vote.arbiter.vote },
  });
  return (assessment?.causes ?? []).map(({ code, culprits }) => [code, ...culprits].join(' '));
};

const withNode =
  (id: number, change: Partial<NodeView>): Fault =>
  (views) => ({
    ...views,
    nodes: views.nodes.map((view) => (view.id === addressOf(id) ? { ...view, ...change } : view)),
  });

const HEALTHY = world({ nodeCount: 2 });
const SPLIT = world({ nodeCount: 2, partitions: [[1], [2]] });
/** The ring of the first node after the second has left. */
const LATER = { representative: 1, sequence: '1f' };
const inLaterRing = faults(
  withQuorum(1, (status) => ({ ...status, ringId: LATER })),
  withClients((clients) => clients.map((client) => (client.nodeId === 1 ? { ...client, ringId: LATER } : client))),
);
const sawShutdown = faults(inLaterRing, withNode(1, { details: { departures: { ringId: LATER, nodeIds: [2] } } }));

/** These nodes have not been read since the cluster was healthy. */
const notReadAgain =
  (...ids: readonly number[]): Fault =>
  (views) => ({ ...views, nodes: views.nodes.map((view, at) => (ids.includes(at + 1) && HEALTHY.nodes[at]) || view) });

describe('the last view of a node that has just died', () => {
  const died = inLaterRing(world({ nodeCount: 2, down: [2] }));

  it.each([
    ['its peer', [2], false],
    ['only the arbiter', [1, 2], null],
  ])('neither counts it as online nor contradicts qnetd, if %s was read since', (_who, ids, online) => {
    const { nodes, findings } = voteState(notReadAgain(...ids)(died));
    expect(nodes.map((node) => node.online)).toEqual([true, online]);
    expect(findings.map(({ code }) => code)).not.toContain('views_disagree');
  });

  it('does not hide that it is down once its peer and qnetd have lost it', () => {
    expect(causesOf(notReadAgain(2)(died))).toEqual(['node_down duo-2']);
  });
});

describe('a node that runs', () => {
  it('is not called down because its peer was read first', () => {
    expect(causesOf(faults(inLaterRing, notReadAgain(2))(SPLIT))).toEqual(['views_differ']);
  });

  it('is not called down if only the arbiter sees it, and gives it the vote', () => {
    expect(causesOf(unreachable(1)(SPLIT))).toEqual(['link_cut duo-1']);
  });

  it.each([
    ['gate_refused', 'gate_refuses'],
    ['signature_needed', 'gate_refuses'],
    ['gate_missing', 'gate_missing'],
  ])('is not called down if its gate answers with %s, even when it has left the cluster', (code, cause) => {
    const gated = (views: ClusterViews): ClusterViews => ({
      ...views,
      nodes: views.nodes.map((view) =>
        view.id === addressOf(2)
          ? { id: view.id, address: view.address, at: view.at, unreachable: anyError(code, view.address, '') }
          : view,
      ),
    });
    expect(causesOf(gated(HEALTHY))).toEqual([`${cause} duo-2`]);
    expect(causesOf(gated(inLaterRing(world({ nodeCount: 2, down: [2] }))))).toEqual([`${cause} duo-2`]);
  });

  it('is not called cut off while its corosync is starting', () => {
    const starting = withNode(2, { details: { isCorosyncNew: true } });
    expect(causesOf(starting(SPLIT))).toEqual(['views_differ']);
    expect(causesOf(faults(sawShutdown, starting)(SPLIT))).toEqual(['node_shut_down duo-2']);
  });

  it('is not called cut off after a shutdown on the word of its agent, which reports as soon as it boots', () => {
    const withoutDevice = withClients((clients) => clients.filter(({ nodeId }) => nodeId === 1));
    const views = faults(sawShutdown, unreachable(2), withoutDevice)(SPLIT);
    const report = { ...SPLIT.nodes[1], source: 'push' } as NodeView;
    expect(causesOf({ ...views, nodes: [...views.nodes, report] })).toEqual(['node_shut_down duo-2']);
  });

  it('is called cut off after a shutdown if only the arbiter sees it again', () => {
    expect(causesOf(faults(sawShutdown, unreachable(2))(SPLIT))).toEqual(['link_cut duo-2']);
  });

  it('is called cut off if it stays alone after its reboot', () => {
    expect(causesOf(sawShutdown(SPLIT))).toEqual(['link_cut duo-2']);
  });

  it('is said to lack corosync if that was stopped cleanly, because a command helps', () => {
    const stopped = faults(sawShutdown, readingOfNode(2, 'quorum', 'down'), readingOfNode(2, 'device', 'down'));
    expect(causesOf(stopped(SPLIT))).toEqual(['corosync_stopped duo-2']);
  });
});

describe('a node that was last read while its corosync was starting', () => {
  const peerStopped = faults(readingOfNode(1, 'quorum', 'down'), readingOfNode(1, 'device', 'down'));
  const withEarlyView = (views: ClusterViews): ClusterViews => ({
    ...views,
    nodes: [HEALTHY.nodes[0], { ...SPLIT.nodes[1], details: { isCorosyncNew: true } }] as NodeView[],
  });

  it('does not prove a lost quorum when its peer stops, if qnetd has given it the vote', () => {
    const vote = voteState(peerStopped(withEarlyView(world({ nodeCount: 2, down: [1] }))));
    expect([vote.state, hasProbablyStopped(vote)]).toEqual(['unknown', false]);
  });

  it('proves it without that vote', () => {
    const views = world({ nodeCount: 2, down: [1], disconnected: [2] });
    expect(voteState(peerStopped(withEarlyView(views))).state).toBe('lost');
  });
});

describe('a node without quorum that was read before the arbiter showed a change', () => {
  const readAgo = (ms: number): Fault =>
    faults(unchangedFor(5_000), withNode(2, { unchanged: { from: instant(NOW - 60_000), to: instant(NOW - ms) } }));
  const alone = (views: ClusterViews): ClusterViews => ({ ...views, nodes: [SPLIT.nodes[1] as NodeView] });
  const peerDied = alone(world({ nodeCount: 2, down: [1] }));

  it('proves no lost quorum if it has got the vote since, and is read again', () => {
    const vote = voteState(readAgo(6_000)(peerDied));
    expect([vote.state, awaitsReading(vote), needsSecondReading(vote)]).toEqual(['unknown', true, true]);
  });

  it('proves it once it has said so again', () => {
    const vote = voteState(readAgo(1_000)(peerDied));
    expect([vote.state, awaitsReading(vote)]).toEqual(['lost', false]);
  });
});

it('a cut-off node is read again if its peer has stopped since, and the arbiter cannot be read', () => {
  const stopped = faults(readingOfNode(1, 'quorum', 'down'), readingOfNode(1, 'device', 'down'), unchangedFor(5_000));
  const readAgo = (ms: number): ClusterViews => ({
    ...withNode(2, { unchanged: { from: instant(NOW - 60_000), to: instant(NOW - ms) } })(stopped(SPLIT)),
    arbiter: null,
  });
  expect([6_000, 1_000].map((ms) => awaitsReading(voteState(readAgo(ms))))).toEqual([true, false]);
});

describe('an arbiter that refuses Umpire', () => {
  const failing =
    (code: string): Fault =>
    (views) => ({
      ...views,
      arbiter: { at: NOW, reading: { kind: 'unknown', finding: anyError(code, 'arbiter', 'No login.') } },
    });
  const withoutVote = world({ nodeCount: 2, disconnected: [1, 2] });

  it.each([
    ['ssh_connection_refused', withoutVote, ['ssh_refused fra-1', 'qnetd_unreached fra-1']],
    ['ssh_authentication_failed', withoutVote, ['login_refused fra-1', 'qnetd_unreached fra-1']],
    ['ssh_authentication_failed', HEALTHY, ['login_refused fra-1']],
    ['ssh_connect_timeout', withoutVote, ['arbiter_down fra-1']],
  ])('does not explain a missing vote, unlike a silent one: %s', (code, views, causes) => {
    expect(causesOf(failing(code)(views))).toEqual(causes);
  });

  it('has given its vote to a silent node, if the other one is connected and has none', () => {
    expect(hasProbablyStopped(voteState(faults(failing('ssh_connection_refused'), unreachable(1))(SPLIT)))).toBe(false);
  });
});

describe('nodes that are no longer where Umpire knows them', () => {
  const failing = (id: number, code: string): Fault =>
    faults(unreachable(id), withNode(id, { unreachable: anyError(code, addressOf(id), 'No login.') }));
  const movedTo = (id: number, code = 'ssh_unreachable'): Fault =>
    faults(failing(id, code), withClient(id, { address: `10.88.0.${id}` }));

  it.each<[string, Fault[], string[]]>([
    ['one is renumbered', [movedTo(2)], ['renumbered duo-2']],
    ['both are', [movedTo(1), movedTo(2)], ['renumbered duo-1 duo-2']],
    ['another host has the old address', [movedTo(2, 'host_key_mismatch')], ['renumbered duo-2']],
  ])('have one cause if %s', (_what, list, causes) => {
    expect(causesOf(faults(...list)(HEALTHY))).toEqual(causes);
  });

  it('do not hide a client that is certain to be a stranger', () => {
    const stranger = faults(withClient(1, { address: '10.66.6.6' }), readingOfNode(1, 'device', 'down'));
    const causes = causesOf(faults(movedTo(2), stranger, unchangedFor(0))(HEALTHY));
    expect(causes).toContain('unknown_client');
    expect(causes).not.toContain('renumbered duo-2');
  });

  it('are no silent site if both refuse the login through open tunnels', () => {
    const refusing = faults(...[1, 2].map((id) => failing(id, 'ssh_connection_refused')))(HEALTHY);
    expect(causesOf(refusing, true)).toEqual(['ssh_refused duo-1 duo-2']);
  });
});
