import type { NodeId } from '../../kernel/names.ts';
import type { QuorumStatus } from '../../corosync/tools/quorumtool.ts';
import { valueOf, type NodeEvidence, type World } from './evidence.ts';
import { effectiveVote, opinionOf, type Opinion } from './opinion.ts';
import { clientsOf, expectedQuorum, ownCluster, type ClusterRule } from './rule.ts';
import { voteError, voteWarning, type VoteFindingCode } from './vote-finding.ts';

/** Whether a partition is quorate: proven, disproven, or neither. */
export type Verdict = 'quorate' | 'lost' | 'unproven';

const freshStatuses = (world: World): QuorumStatus[] =>
  world.nodes.flatMap(({ quorum }) => (quorum.kind === 'seen' ? [quorum.value] : []));

/** Whether another node still lists the node as a member, or the arbiter as a client. */
const isSeenByOthers = (world: World, node: NodeEvidence): boolean =>
  clientsOf(world, node).length > 0 ||
  freshStatuses(world).some(({ members }) => members.some(({ nodeId }) => nodeId === node.nodeId));

/** A node whose corosync does not run is in no partition, unless another source contradicts this. */
const opinionOfNode = (world: World, node: NodeEvidence): Opinion => {
  if (node.quorum.kind === 'seen') return opinionOf(node.quorum.value);
  const isOut = node.quorum.kind === 'down' && world.inventory.device !== null && !isSeenByOthers(world, node);
  return isOut ? 'inquorate' : 'unclear';
};

/** Separates the nodes that report that they are not quorate from those that might be: silent, contradictory or unregistered ones. */
interface Hearing {
  readonly statuses: readonly QuorumStatus[];
  readonly heardIds: readonly (NodeId | null)[];
  readonly silent: readonly NodeEvidence[];
  /** The device's votes according to the registration or to any node, whichever is higher. */
  readonly deviceVotes: number;
  /** Expected votes that the registration does not explain: they may belong to unregistered nodes. */
  readonly unregistered: number;
}

const hear = (world: World): Hearing => {
  const statuses = freshStatuses(world);
  const silent = world.nodes.filter((node) => opinionOfNode(world, node) === 'unclear');
  const printed = statuses.map(({ device }) => Math.max(device?.votes ?? 0, device?.configuredVotes ?? 0));
  const deviceVotes = Math.max(world.inventory.device?.votes ?? 0, ...printed);
  const expected = Math.max(0, ...statuses.map((status) => status.highestExpected));
  return {
    statuses,
    heardIds: world.nodes.filter((node) => !silent.includes(node)).map((node) => node.nodeId),
    silent,
    deviceVotes,
    unregistered: Math.max(0, expected - deviceVotes - world.nodes.length),
  };
};

/**
 * The largest possible partition of silent nodes: all of them together, or a membership in which another node lists a silent one (two nodes
 * of one partition differ if only one of them has the device's vote).
 */
const largestSilentPartition = ({ statuses, heardIds, silent, unregistered }: Hearing): number => {
  const listing = statuses.filter(({ members }) => members.some(({ nodeId }) => !heardIds.includes(nodeId)));
  return Math.max(silent.length + unregistered, ...listing.map((status) => status.members.length));
};

/**
 * The device votes that silent nodes may have. Only the arbiter can rule them out: if it does not run, or if it sends NACK to every silent
 * client. This does not apply to lms with `wait_for_all`, because qdevice then keeps the vote when the connection
 * drops (corosync-qdevice, `qdevice-net-algo-lms.c:qdevice_net_algo_lms_disconnected`).
 */
const silentDeviceVotes = ({ statuses, heardIds, deviceVotes }: Hearing, world: World): number => {
  const waitsForAll = statuses.some((status) => status.flags.includes('WaitForAll'));
  if (waitsForAll && world.inventory.device?.algorithm === 'lms') return deviceVotes;
  if (world.clusters.kind === 'down') return 0;
  if (world.clusters.kind !== 'seen') return deviceVotes;
  const mayHaveVote = ownCluster(world)?.clients.some(
    (client) => !heardIds.includes(client.nodeId) && effectiveVote(client) !== 'nack',
  );
  return mayHaveVote ? deviceVotes : 0;
};

/**
 * Only a node's own fresh view proves that a partition is quorate. That none is quorate needs proof, too: every node reports it, or the silent
 * nodes cannot have enough votes even with all that the arbiter may have given them.
 */
export const verdictOf = (world: World): Verdict => {
  const opinions = world.nodes.map((node) => opinionOfNode(world, node));
  if (opinions.includes('quorate')) return 'quorate';
  if (!opinions.includes('inquorate')) return 'unproven';
  const hearing = hear(world);
  if (hearing.silent.length + hearing.unregistered === 0) return 'lost';
  const bar = Math.min(expectedQuorum(world), ...hearing.statuses.map((status) => status.quorum));
  return largestSilentPartition(hearing) + silentDeviceVotes(hearing, world) >= bar ? 'unproven' : 'lost';
};

const UNPROVEN_CODES: readonly string[] = ['no_fresh_node_view', 'quorum_unproven'] satisfies VoteFindingCode[];

/** Whether it is unknown if any partition is quorate. The state `unknown` alone does not mean that. */
export const isUnproven = (codes: readonly string[]): boolean => codes.some((code) => UNPROVEN_CODES.includes(code));

/** A fresh view of one of its nodes proves that the cluster is quorate. */
export const isProvenQuorate: ClusterRule = (world) => {
  const { clusterName } = world.inventory;
  const verdict = verdictOf(world);
  if (verdict === 'quorate') return null;
  if (verdict === 'lost') {
    return voteError('quorum_lost', clusterName, { quorum: expectedQuorum(world) });
  }
  const heard = world.nodes.filter((node) => valueOf(node.quorum) !== null || node.quorum.kind === 'down');
  return heard.length === 0
    ? voteWarning('no_fresh_node_view', clusterName, { hasDevice: world.inventory.device !== null })
    : voteWarning('quorum_unproven', clusterName, { heard: heard.map((node) => node.subject) });
};
