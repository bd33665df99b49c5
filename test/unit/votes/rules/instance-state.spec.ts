import { describe, expect, it } from 'vitest';
import type { QnetdClient, QnetdCluster } from '../../../../src/corosync/tools/qnetd-tool.ts';
import { unauthorisedClientsIn } from '../../../../src/diagnosis/rules/strangers.ts';
import type { NodeId } from '../../../../src/kernel/names.ts';
import { unauthorisedClients, type RegisteredCluster } from '../../../../src/votes/rules/imposters.ts';
import { instanceState, type ArbiterViewContent } from '../../../../src/votes/rules/instance-state.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import { anyError } from '../../any-finding.ts';
import {
  addressOf,
  CLUSTER,
  faults,
  unchangedFor,
  withClient,
  withClients,
  withClusters,
  withNet,
  withStatus,
  world,
  type Fault,
} from './worlds.ts';

const registered: readonly RegisteredCluster[] = [
  { name: CLUSTER, nodes: [1, 2].map((nodeId) => ({ nodeId, addresses: [addressOf(nodeId)] })) },
  { name: 'neighbour', nodes: [{ nodeId: 1, addresses: ['10.77.9.1'] }] },
];

/** The state of qnetd and of its cluster after these faults. */
const after = (...list: readonly Fault[]) => faults(...list, withStatus({}))(world({ nodeCount: 2 }));
const parseReading = (evidence: ReturnType<typeof after>): ArbiterViewContent => {
  if (!evidence.arbiter) throw new Error('no arbiter here');
  const { reading, status } = evidence.arbiter;
  return status ? { reading, status } : { reading };
};
const codesAfter = (...list: readonly Fault[]) => {
  const { state, findings } = instanceState(parseReading(after(...list)), registered);
  return { state, codes: findings.map(({ code }) => code) };
};
const ofCluster = (...list: readonly Fault[]) => {
  const { state, findings } = voteState(after(...list));
  return { state, codes: findings.map(({ code }) => code) };
};

const client = (evidence: ReturnType<typeof after>): QnetdClient => {
  const clusters = evidence.arbiter?.reading.kind === 'known' ? evidence.arbiter.reading.value : [];
  const found = clusters.find(({ name }) => name === CLUSTER)?.clients[0];
  if (!found) throw new Error('no client here');
  return found;
};
const FIRST = client(world({ nodeCount: 2 }));
const another = (change: Partial<QnetdClient>): QnetdClient => ({ ...FIRST, ...change });
const foreign = (name: string, clients: readonly QnetdClient[]): QnetdCluster => ({
  name,
  algorithm: 'ffsplit',
  keepActivePartitionTieBreaker: true,
  tieBreaker: 'lowest',
  clients,
});

describe('an instance', () => {
  it('is ok when every client is a registered node, from its address, with its certificate', () => {
    expect(instanceState(parseReading(after()), registered)).toEqual({ state: 'ok', findings: [], clients: 2 });
  });

  it('is unreachable if it could not be read', () => {
    const finding = anyError('ssh_timeout', 'arbiter', 'No answer.');
    const sight: ArbiterViewContent = { reading: { kind: 'unknown', finding }, unreachable: finding };
    expect(instanceState(sight, registered)).toEqual({ state: 'unreachable', findings: [finding], clients: null });
  });

  it('is degraded if qnetd is down, and its clients are unknown', () => {
    const finding = anyError('qnetd_down', 'arbiter', 'Down.');
    const sight: ArbiterViewContent = { reading: { kind: 'down', finding }, status: { kind: 'down', finding } };
    expect(instanceState(sight, registered)).toEqual({ state: 'degraded', findings: [finding], clients: null });
  });

  it('is degraded if its list is empty with exit code 0 while its status counts clients', () => {
    const evidence = faults(
      withStatus({}),
      withClusters(() => []),
    )(world({ nodeCount: 2 }));
    const { state, findings, clients } = instanceState(parseReading(evidence), registered);
    expect({ state, clients, codes: findings.map(({ code }) => code) }).toEqual({
      state: 'degraded',
      clients: null,
      codes: ['qnetd_list_contradicts_status'],
    });
  });

  it('is degraded if it does not require TLS', () => {
    const evidence = faults(withStatus({ tls: 'supported' }))(world({ nodeCount: 2 }));
    expect(instanceState(parseReading(evidence), registered).findings.map(({ code }) => code)).toEqual([
      'arbiter_accepts_plaintext',
    ]);
  });
});

describe('an unauthorised client is found in a single reading', () => {
  it.each<[string, Fault, string, string]>([
    [
      'without a certificate',
      withClient(1, { tls: { active: true, certificateVerified: false } }),
      'client_not_verified',
      'client_not_verified',
    ],
    [
      'in plaintext',
      withClient(1, { tls: { active: false, certificateVerified: false } }),
      'client_not_verified',
      'client_not_verified',
    ],
    [
      'of a node that is not registered',
      withClients((clients) => [...clients, another({ nodeId: 7 as NodeId, address: '10.66.6.6' })]),
      'unexpected_client',
      'unexpected_client',
    ],
    [
      'from elsewhere, while its node is not connected',
      faults(
        withClient(1, { address: '10.66.6.6' }),
        withNet(1, { state: 'connecting', tlsActive: null }),
        unchangedFor(0),
      ),
      'client_from_elsewhere',
      'client_from_elsewhere',
    ],
  ])('one %s: on the arbiter and on the cluster', (_what, fault, atArbiter, onCluster) => {
    const seen = codesAfter(fault);
    expect(seen.state).toBe('degraded');
    expect(seen.codes).toContain(atArbiter);
    const cluster = ofCluster(fault);
    expect(cluster.state).toBe('at-risk');
    expect(cluster.codes).toContain(onCluster);
  });

  it('one that is unregistered and has no certificate: both are reported', () => {
    const tls = { active: false, certificateVerified: false };
    const fault = withClients((clients) => [...clients, another({ nodeId: 7 as NodeId, address: '10.66.6.6', tls })]);
    expect(codesAfter(fault).codes).toEqual(['client_not_verified', 'unexpected_client']);
    expect(ofCluster(fault).codes).toEqual(expect.arrayContaining(['client_not_verified', 'unexpected_client']));
  });

  it('one with an unregistered name, compared case-sensitively', () => {
    for (const name of ['stranger', CLUSTER.toUpperCase()]) {
      const fault = withClusters((clusters) => [...clusters, foreign(name, [another({ address: '10.66.6.6' })])]);
      expect(codesAfter(fault)).toEqual({ state: 'degraded', codes: ['client_of_unknown_cluster'] });
    }
  });

  it('one that claims the node id of another client: on the arbiter and on that cluster only', () => {
    const second = another({ address: '10.66.6.6', port: 4711 });
    const fault = withClients((clients) => [...clients, second]);
    const { state, codes } = codesAfter(fault);
    expect(state).toBe('degraded');
    expect(codes.filter((code) => code === 'client_appears_twice')).toHaveLength(2);
    expect(ofCluster(fault)).toMatchObject({ state: 'at-risk' });
    expect(ofCluster(fault).codes).toContain('client_duplicated');
    const elsewhere = withClusters((clusters) => [...clusters, foreign('stranger', [second, second])]);
    expect(ofCluster(elsewhere)).toEqual({ state: 'ok', codes: [] });
  });

  it('one machine that appears twice', () => {
    const fault = withClusters((clusters) => [
      ...clusters.filter(({ name }) => name !== 'neighbour'),
      foreign('neighbour', [another({ port: 4711 })]),
    ]);
    const { state, codes } = codesAfter(fault);
    expect(state).toBe('degraded');
    expect(codes).toContain('client_appears_twice');
  });
});

describe('translated addresses', () => {
  const translated = withClients((clients) => clients.map((one, port) => ({ ...one, address: '192.0.2.1', port })));

  it('are only information if all clients are verified and share one address', () => {
    expect(codesAfter(translated)).toEqual({ state: 'ok', codes: ['client_from_elsewhere', 'client_from_elsewhere'] });
    expect(ofCluster(translated)).toEqual({ state: 'ok', codes: ['client_from_elsewhere', 'client_from_elsewhere'] });
  });

  it('are not suspect if one of two nodes is lost and the other reports that it is connected', () => {
    const evidence = faults(translated, unchangedFor(0), withStatus({}))(world({ nodeCount: 2, down: [2] }));
    expect(unauthorisedClientsIn(voteState(evidence).findings)).toEqual([]);
    expect(unauthorisedClientsIn(instanceState(parseReading(evidence), registered).findings)).toEqual([]);
    expect(voteState(evidence).findings.map(({ code }) => code)).toContain('client_from_elsewhere');
  });

  it('are suspect if the remaining node is not connected, and the advice is not to revoke first', () => {
    const away = withNet(1, { state: 'connecting', tlsActive: null });
    const { findings } = voteState(
      faults(translated, away, unchangedFor(0), withStatus({}))(world({ nodeCount: 2, down: [2] })),
    );
    expect(unauthorisedClientsIn(findings)).toMatchObject([
      { code: 'client_from_elsewhere', message: expect.stringMatching(/when all nodes of the cluster are up/) },
    ]);
  });

  it('do not excuse a client without a certificate', () => {
    const fault = faults(translated, withClient(2, { tls: { active: true, certificateVerified: false } }));
    expect(codesAfter(fault).state).toBe('degraded');
    expect(ofCluster(fault).state).toBe('at-risk');
  });

  it('belong to a node if the service read them there, but not if its agent pushed them', () => {
    const elsewhere = withClient(1, { address: '10.88.0.1' });
    const told =
      (source: 'node' | 'push'): Fault =>
      (evidence) => ({
        ...evidence,
        nodes: evidence.nodes.map((view) =>
          view.address === addressOf(1) && 'quorum' in view ? { ...view, source, addresses: ['10.88.0.1'] } : view,
        ),
      });
    expect(ofCluster(elsewhere, told('node'))).toEqual({ state: 'ok', codes: [] });
    expect(ofCluster(elsewhere, told('push'))).toEqual({
      state: 'unknown',
      codes: ['node_not_read', 'client_unconfirmed'],
    });
  });
});

describe('hundreds of clusters behind one address', () => {
  it('cost one comparison per client', () => {
    const names = Array.from({ length: 300 }, (_, index) => `c${index}`);
    let compared = 0;
    const behindOne = names.map((name) => ({
      name,
      nodes: [1, 2].map((nodeId) => ({
        nodeId,
        get addresses() {
          compared += 1;
          return ['10.77.1.1'];
        },
      })),
    }));
    const listed = names.map((name) =>
      foreign(
        name,
        [1, 2].map((nodeId) => another({ nodeId: nodeId as NodeId, address: '192.0.2.1' })),
      ),
    );
    expect(unauthorisedClients(listed, behindOne)).toHaveLength(2 * names.length);
    expect(compared).toBe(2 * names.length);
  });
});

describe('a membership that differs from the inventory', () => {
  const configured = (...ids: readonly number[]): Fault =>
    withClients((clients) => clients.map((one) => ({ ...one, configuredNodes: ids as NodeId[] })));

  it('by one extra node is reported, and so is the device that no longer fits', () => {
    const { state, codes } = ofCluster(configured(1, 2, 3));
    expect(state).toBe('at-risk');
    expect(codes).toEqual(expect.arrayContaining(['configured_nodes_differ', 'parity_flipped']));
  });

  it('by two extra nodes keeps the parity', () => {
    const { codes } = ofCluster(configured(1, 2, 3, 4));
    expect(codes).toContain('configured_nodes_differ');
    expect(codes).not.toContain('parity_flipped');
  });
});
