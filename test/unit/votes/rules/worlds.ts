import type { ClusterName, NodeId } from '../../../../src/kernel/names.ts';
import { instant } from '../../../../src/kernel/time.ts';
import type { NodeDetails, NodeView, ClusterViews } from '../../../../src/votes/rules/views.ts';
import type { ForcedVotes } from '../../../../src/corosync/facts/forced-votes.ts';
import type { HaPause } from '../../../../src/corosync/facts/ha-pause.ts';
import type { Hold } from '../../../../src/corosync/tools/device-hold.ts';
import type { QdeviceStatus } from '../../../../src/corosync/tools/qdevice-tool.ts';
import type { QnetdClient, QnetdCluster, QnetdStatus } from '../../../../src/corosync/tools/qnetd-tool.ts';
import type { QuorumMember } from '../../../../src/corosync/tools/quorumtool-members.ts';
import type { QuorumStatus } from '../../../../src/corosync/tools/quorumtool.ts';
import type { RingId, ToolReading } from '../../../../src/corosync/tools/tool.ts';
import {
  deviceFor,
  expectedVotesOf,
  quorumNeeded,
  type ArbiterPresence,
  type Device,
} from '../../../../src/votes/rules/arithmetic.ts';
import type { Partition } from '../../../../src/votes/rules/device-vote.ts';
import { problemsIn, whatIf } from '../../../../src/votes/rules/what-if.ts';
import { anyError } from '../../any-finding.ts';

/**
 * Builds the views that the real tools would show for a cluster's physical condition. Faults that no physical condition
 * explains are added afterwards, one at a time, with the functions at the end of this file.
 */
export interface Condition {
  readonly nodeCount: number;
  /** The device in corosync.conf; by default the one that fits the number of nodes. */
  readonly device?: Device | null;
  readonly twoNode?: boolean;
  readonly down?: readonly number[];
  readonly partitions?: readonly (readonly number[])[];
  readonly arbiter?: ArbiterPresence;
  /** Nodes whose device runs, but cannot reach qnetd. */
  readonly disconnected?: readonly number[];
}

export const NOW = instant(1_763_800_000_000);
export const LIMITS = { arbiterFreshMs: 60_000, nodeFreshMs: 90_000 };
export const CLUSTER = 'c1' as ClusterName;

export const addressOf = (id: number): string => `10.77.1.${id}`;
export const upTo = (count: number): NodeId[] => Array.from({ length: count }, (_, index) => (index + 1) as NodeId);

export const subsetsOf = <Item>(items: readonly Item[]): Item[][] =>
  items.reduce<Item[][]>((sets, item) => [...sets, ...sets.map((set) => [...set, item])], [[]]);

export const known = <T>(value: T): ToolReading<T> => ({ kind: 'known', value });
const told = (code: string) => anyError(code, 'subject', 'It was so.');

const ringOf = (partition: Partition): RingId => ({
  representative: Math.min(...partition),
  sequence: partition.map((id) => id.toString(16)).join(''),
});

interface Scene {
  readonly nodes: readonly NodeId[];
  readonly device: Device | null;
  readonly twoNode: boolean;
  readonly arbiter: ArbiterPresence;
  readonly partitionOf: (id: NodeId) => Partition;
  readonly isConnected: (id: NodeId) => boolean;
  readonly hasVote: (id: NodeId) => boolean;
  readonly isQuorate: (id: NodeId) => boolean;
  readonly up: readonly NodeId[];
}

const member = (scene: Scene, id: NodeId, local: boolean): QuorumMember => ({
  nodeId: id,
  votes: 1,
  device: scene.device && { alive: true, cast: scene.hasVote(id), masterWins: false },
  name: addressOf(id),
  local,
});

const quorumStatus = (scene: Scene, id: NodeId): QuorumStatus => {
  const { device, nodes, twoNode } = scene;
  const partition = scene.partitionOf(id);
  const shape = { nodeCount: nodes.length, device, twoNode };
  const quorate = scene.isQuorate(id);
  const cast = scene.hasVote(id) ? (device?.votes ?? 0) : 0;
  return {
    provider: 'corosync_votequorum',
    nodeCount: partition.length,
    nodeId: id,
    ringId: ringOf(partition),
    quorate,
    expectedVotes: expectedVotesOf(shape),
    highestExpected: expectedVotesOf(shape),
    totalVotes: partition.length + cast,
    quorum: quorumNeeded(shape),
    activityBlocked: !quorate,
    flags: [
      ...(twoNode ? (['2Node'] as const) : []),
      ...(quorate ? (['Quorate'] as const) : []),
      ...(twoNode ? (['WaitForAll'] as const) : []),
      ...(device ? (['Qdevice'] as const) : []),
    ],
    members: partition.map((other) => member(scene, other, other === id)),
    device: device && {
      votes: cast,
      configuredVotes: cast === device.votes ? null : device.votes,
      name: 'Qdevice',
    },
  };
};

const qdeviceStatus = (scene: Scene, id: NodeId): QdeviceStatus => {
  const connected = scene.isConnected(id);
  return {
    model: 'Net',
    nodeId: id,
    heartbeatMs: 10_000,
    syncHeartbeatMs: 30_000,
    configVersion: '3',
    configuredNodes: scene.nodes.map((nodeId) => ({ nodeId, dataCenterId: null })),
    heuristics: 'disabled',
    ringId: ringOf(scene.partitionOf(id)),
    membership: scene.partitionOf(id),
    quorate: scene.isQuorate(id),
    quorumNodes: scene.nodes.map((nodeId) => ({
      nodeId,
      state: scene.partitionOf(id).includes(nodeId) ? 'member' : 'dead',
    })),
    expectedVotes: expectedVotesOf({ nodeCount: scene.nodes.length, device: scene.device, twoNode: scene.twoNode }),
    lastPoll: { at: '2025-11-22T10:00:00', castVote: scene.hasVote(id) },
    net: {
      clusterName: CLUSTER,
      host: '10.77.0.2',
      port: 5403,
      forceIpVersion: null,
      connectTimeoutMs: 8000,
      heartbeatMs: 8000,
      voteTimerIntervalMs: 5000,
      tls: 'required',
      algorithm: scene.device?.algorithm ?? 'ffsplit',
      tieBreaker: 'lowest',
      keepActivePartitionTieBreaker: 'enabled',
      pollTimer: { running: true, castVote: scene.hasVote(id) },
      state: connected ? 'connected' : 'connecting',
      heuristicsResult: null,
      tlsActive: connected ? { active: true, certificateSent: true } : null,
      connectedSince: connected ? '2025-11-22T09:00:00' : null,
      echoReplyReceived: connected ? '2025-11-22T10:00:00' : null,
    },
  };
};

const client = (scene: Scene, id: NodeId): QnetdClient => ({
  nodeId: id,
  address: `::ffff:${addressOf(id)}`,
  port: 37_000 + id,
  heartbeatMs: 8000,
  configVersion: '3',
  configuredNodes: scene.nodes,
  ringId: ringOf(scene.partitionOf(id)),
  membership: scene.partitionOf(id),
  heuristics: 'undefined',
  tls: { active: true, certificateVerified: true },
  vote: { sent: 'noChange', stands: scene.hasVote(id) ? 'ack' : 'nack' },
});

const qnetdCluster = (scene: Scene): QnetdCluster => ({
  name: CLUSTER,
  algorithm: scene.device?.algorithm ?? 'ffsplit',
  keepActivePartitionTieBreaker: true,
  tieBreaker: 'lowest',
  clients: scene.up.filter(scene.isConnected).map((id) => client(scene, id)),
});

/** Another customer's cluster on the same arbiter. */
const NEIGHBOUR: QnetdCluster = {
  name: 'neighbour',
  algorithm: 'ffsplit',
  keepActivePartitionTieBreaker: true,
  tieBreaker: 'lowest',
  clients: [],
};

const sceneOf = (condition: Condition): Scene => {
  const nodes = upTo(condition.nodeCount);
  const device = condition.device === undefined ? deviceFor(condition.nodeCount) : condition.device;
  const down = (condition.down ?? []) as readonly NodeId[];
  const up = nodes.filter((id) => !down.includes(id));
  const partitions = (condition.partitions ?? (up.length > 0 ? [up] : [])) as readonly Partition[];
  const { arbiter = 'up', twoNode = false } = condition;
  const disconnected = (condition.disconnected ?? []) as readonly NodeId[];
  const question = { nodes, device, tieBreaker: 'lowest', down, arbiter, partitions, twoNode, disconnected } as const;
  if (problemsIn(question).length > 0) throw new Error(`no such world: ${JSON.stringify(condition)}`);
  const { outcomes, quorate } = whatIf(question);
  return {
    nodes,
    device,
    twoNode,
    arbiter,
    up,
    partitionOf: (id) => partitions.find((partition) => partition.includes(id)) ?? [id],
    isConnected: (id) => arbiter === 'up' && !disconnected.includes(id),
    hasVote: (id) => outcomes.some(({ nodeId, votes, partition }) => nodeId === id && votes > partition.length),
    isQuorate: (id) => quorate.includes(id),
  };
};

const viewOf = (scene: Scene, id: NodeId): NodeView =>
  scene.up.includes(id)
    ? {
        id: addressOf(id),
        address: addressOf(id),
        at: NOW,
        quorum: known(quorumStatus(scene, id)),
        device: scene.device ? known(qdeviceStatus(scene, id)) : { kind: 'down', finding: told('qdevice_down') },
      }
    : { id: addressOf(id), address: addressOf(id), at: NOW, unreachable: told('ssh_timeout') };

/** Every view of a cluster in this condition, all fresh. */
export const world = (condition: Condition): ClusterViews => {
  const scene = sceneOf(condition);
  const served =
    scene.device !== null && scene.up.some(scene.isConnected) ? [qnetdCluster(scene), NEIGHBOUR] : [NEIGHBOUR];
  return {
    inventory: {
      clusterName: CLUSTER,
      nodes: scene.nodes.map((nodeId) => ({ id: addressOf(nodeId), nodeId, address: addressOf(nodeId) })),
      device: scene.device,
    },
    arbiter: {
      at: NOW,
      reading: scene.arbiter === 'up' ? known(served) : { kind: 'down', finding: told('qnetd_down') },
    },
    nodes: scene.nodes.map((id) => viewOf(scene, id)),
    at: NOW,
    limits: LIMITS,
  };
};

/** Adds one fault to a world. */
export type Fault = (evidence: ClusterViews) => ClusterViews;

export const faults =
  (...list: readonly Fault[]): Fault =>
  (evidence) =>
    list.reduce((changed, fault) => fault(changed), evidence);

const node =
  (id: number, change: (view: NodeView) => NodeView): Fault =>
  (evidence) => ({
    ...evidence,
    nodes: evidence.nodes.map((view) => (view.address === addressOf(id) ? change(view) : view)),
  });

const changed = <T>(reading: ToolReading<T>, change: (value: T) => T): ToolReading<T> =>
  reading.kind === 'known' ? known(change(reading.value)) : reading;

export const withView = (id: number, change: Partial<Pick<NodeView, 'at' | 'source' | 'unchanged'>>): Fault =>
  node(id, (view) => ({ ...view, ...change }));

/** Every source was read twice, this far apart, and showed the same. */
export const unchangedFor =
  (ms: number): Fault =>
  (evidence) => {
    const unchanged = { from: instant(NOW - ms), to: NOW };
    const nodes = evidence.nodes.map((view) => ({ ...view, unchanged }));
    return { ...evidence, nodes, arbiter: evidence.arbiter && { ...evidence.arbiter, unchanged } };
  };

export const withHold = (id: number, hold: Hold): Fault => node(id, (view) => ({ ...view, hold }));

const withDetails = (id: number, details: NodeDetails): Fault =>
  node(id, (view) => ('quorum' in view ? { ...view, details: { ...view.details, ...details } } : view));

export const withForcedVotes = (id: number, forcedVotes: ForcedVotes): Fault => withDetails(id, { forcedVotes });
/** Every node reaches the arbiter through a guest on this one. */
export const withRouterOn =
  (id: number): Fault =>
  ({ inventory, nodes, ...evidence }) => ({
    ...evidence,
    inventory: { ...inventory, nodes: inventory.nodes.map((one) => ({ ...one, name: `pve${one.nodeId}` })) },
    nodes: nodes.map((view) => ({
      ...view,
      routers: [{ name: `VM 100 on pve${id}`, node: `pve${id}`, hardwareIds: [] }],
    })),
  });

export const withSystemState = (id: number, systemState: NodeDetails['systemState']): Fault =>
  withDetails(id, { systemState });

export const withoutPveCluster = (id: number): Fault => withDetails(id, { isPveClusterStopped: true });

export const withReadOnlyDisk = (id: number): Fault =>
  withDetails(id, { stateFault: { fault: 'read_only', directory: '/var/lib/corosync' } });

export const withHaPause = (id: number, haPause: HaPause): Fault => withDetails(id, { haPause });

export const withQuorum = (id: number, change: (status: QuorumStatus) => QuorumStatus): Fault =>
  node(id, (view) => ('quorum' in view ? { ...view, quorum: changed(view.quorum, change) } : view));

export const withOwnRow = (id: number, change: (row: QuorumMember) => QuorumMember): Fault =>
  withQuorum(id, (status) => ({
    ...status,
    members: status.members.map((row) => (row.nodeId === status.nodeId ? change(row) : row)),
  }));

export const withDevice = (id: number, change: (status: QdeviceStatus) => QdeviceStatus): Fault =>
  node(id, (view) => ('quorum' in view ? { ...view, device: changed(view.device, change) } : view));

export const withNet = (id: number, change: Partial<QdeviceStatus['net']>): Fault =>
  withDevice(id, (status) => ({ ...status, net: { ...status.net, ...change } }));

export const withClusters =
  (change: (clusters: readonly QnetdCluster[]) => readonly QnetdCluster[]): Fault =>
  (evidence) => ({
    ...evidence,
    arbiter: evidence.arbiter && { ...evidence.arbiter, reading: changed(evidence.arbiter.reading, change) },
  });

export const withCluster = (change: (cluster: QnetdCluster) => QnetdCluster): Fault =>
  withClusters((clusters) => clusters.map((cluster) => (cluster.name === CLUSTER ? change(cluster) : cluster)));

export const withClients = (change: (clients: readonly QnetdClient[]) => readonly QnetdClient[]): Fault =>
  withCluster((cluster) => ({ ...cluster, clients: change(cluster.clients) }));

export const withClient = (id: number, change: Partial<QnetdClient>): Fault =>
  withClients((clients) => clients.map((one) => (one.nodeId === id ? { ...one, ...change } : one)));

export const readingOfNode = (id: number, part: 'quorum' | 'device', kind: 'down' | 'unreadable'): Fault =>
  node(id, (view) =>
    'quorum' in view
      ? { ...view, [part]: { kind: kind === 'down' ? 'down' : 'unknown', finding: told(`${part}_${kind}`) } }
      : view,
  );

export const waitingForArbiter = (id: number): Fault =>
  faults(readingOfNode(id, 'device', 'down'), withDetails(id, { wait: { waitsFor: 'arbiter' } }));

/** The device was removed from corosync.conf, and corosync was reloaded. */
export const withoutDeviceSection = (id: number): Fault =>
  faults(
    withOwnRow(id, (row) => ({ ...row, device: null })),
    readingOfNode(id, 'device', 'down'),
    node(id, (view) => ('quorum' in view ? { ...view, deviceIsConfigured: false } : view)),
  );

export const unreachable = (id: number): Fault =>
  node(id, (view) => ({ id: view.id, address: view.address, at: view.at, unreachable: told('ssh_timeout') }));

export const withoutSshd = (id: number): Fault =>
  node(id, (view) => ({
    id: view.id,
    address: view.address,
    at: view.at,
    unreachable: told('ssh_connection_refused'),
  }));

export const withoutView =
  (id: number): Fault =>
  (evidence) => ({ ...evidence, nodes: evidence.nodes.filter((view) => view.address !== addressOf(id)) });

export const staleNode = (id: number): Fault => withView(id, { at: instant(NOW - LIMITS.nodeFreshMs - 1) });

export const withoutArbiter: Fault = (evidence) => ({ ...evidence, arbiter: null });

export const staleArbiter: Fault = (evidence) => ({
  ...evidence,
  arbiter: evidence.arbiter && { ...evidence.arbiter, at: instant(NOW - LIMITS.arbiterFreshMs - 1) },
});

export const arbiterReading =
  (kind: 'down' | 'unreadable'): Fault =>
  (evidence) => ({
    ...evidence,
    arbiter: { at: NOW, reading: { kind: kind === 'down' ? 'down' : 'unknown', finding: told(`qnetd_${kind}`) } },
  });

/** A qnetd status that matches the list in the evidence, except for `change`. */
export const withStatus =
  (change: Partial<QnetdStatus>): Fault =>
  (evidence) => {
    const listed = evidence.arbiter?.reading.kind === 'known' ? evidence.arbiter.reading.value : [];
    const status: QnetdStatus = {
      host: '*',
      port: 5403,
      tls: 'required',
      clientCertificateRequired: true,
      connectedClients: listed.reduce((sum, cluster) => sum + cluster.clients.length, 0),
      connectedClusters: listed.length,
      maximumClients: null,
      maximumSendBytes: 32_768,
      maximumReceiveBytes: 32_768,
      ...change,
    };
    return { ...evidence, arbiter: evidence.arbiter && { ...evidence.arbiter, status: known(status) } };
  };

export const withInventory =
  (change: (inventory: ClusterViews['inventory']) => ClusterViews['inventory']): Fault =>
  (evidence) => ({ ...evidence, inventory: change(evidence.inventory) });
