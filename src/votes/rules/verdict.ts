import type { NodeId } from '../../kernel/names.ts';
import type { QuorumStatus } from '../../corosync/tools/quorumtool.ts';
import { valueOf, type NodeEvidence, type Evidence } from './evidence.ts';
import { effectiveVote, opinionOf, joiningMembers, type Opinion } from './opinion.ts';
import { clientsOf, expectedQuorum, ownCluster, type ClusterRule } from './rule.ts';
import { voteError, voteWarning, type VoteFindingCode } from './vote-finding.ts';

/** Whether a partition is quorate: proven, disproven, or neither. */
export type QuorumVerdict = 'quorate' | 'lost' | 'unproven';

const freshStatuses = (evidence: Evidence): QuorumStatus[] =>
  evidence.nodes.flatMap(({ quorum }) => (quorum.kind === 'known' ? [quorum.value] : []));

/** Whether another node still lists the node as a member, or the arbiter as a client. */
const isSeenByOthers = (evidence: Evidence, node: NodeEvidence): boolean =>
  clientsOf(evidence, node).length > 0 ||
  freshStatuses(evidence).some(({ members }) => members.some(({ nodeId }) => nodeId === node.nodeId));

/** It was running when it was last read, and the arbiter's list has changed since. */
const isViewOlder = ({ clusters, clustersUnchanged: list }: Evidence, { quorum, unchanged }: NodeEvidence): boolean =>
  quorum.kind === 'known' &&
  clusters.kind === 'known' &&
  list !== null &&
  unchanged !== null &&
  unchanged.to < list.from;

/** A connected node gets the vote when its peer stops. If the arbiter cannot be read, only a new reading of the node shows that. */
const mayHaveInheritedVote = ({ clusters, nodes }: Evidence, { device, unchanged }: NodeEvidence): boolean =>
  clusters.kind !== 'known' &&
  Boolean(valueOf(device)?.net.connectedSince) &&
  nodes.some((peer) => peer.quorum.kind === 'down' && (unchanged?.to ?? Infinity) < (peer.unchanged?.from ?? 0));

/** The node may have been read before the arbiter's vote arrived. corosync starts without quorum, so that often happens to a new one. */
const mayHaveGainedQuorum = (evidence: Evidence, node: NodeEvidence): boolean =>
  (node.isCorosyncNew === true || isViewOlder(evidence, node)) &&
  clientsOf(evidence, node).some((client) => effectiveVote(client) === 'ack');

/** Such as the first node to boot after a power cut, which is read as soon as its tunnel is up. */
const isAboutToAskForVote = (evidence: Evidence, node: NodeEvidence): boolean =>
  node.isCorosyncStarting === true &&
  evidence.clusters.kind === 'known' &&
  !clientsOf(evidence, node).some((client) => effectiveVote(client) === 'nack');

/** A node whose corosync does not run is in no partition, unless another source contradicts this. */
const opinionOfNode = (evidence: Evidence, node: NodeEvidence): Opinion => {
  if (node.quorum.kind === 'known') {
    const opinion = opinionOf(node.quorum.value);
    const isJoining = joiningMembers(node.quorum.value, valueOf(node.device)).length > 0;
    return opinion === 'inquorate' && (isJoining || mayHaveGainedQuorum(evidence, node)) ? 'unclear' : opinion;
  }
  const isOut = node.quorum.kind === 'down' && evidence.inventory.device !== null && !isSeenByOthers(evidence, node);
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

const hear = (evidence: Evidence): Hearing => {
  const statuses = freshStatuses(evidence);
  const silent = evidence.nodes.filter((node) => opinionOfNode(evidence, node) === 'unclear');
  const printed = statuses.map(({ device }) => Math.max(device?.votes ?? 0, device?.configuredVotes ?? 0));
  const deviceVotes = Math.max(evidence.inventory.device?.votes ?? 0, ...printed);
  const expected = Math.max(0, ...statuses.map((status) => status.highestExpected));
  return {
    statuses,
    heardIds: evidence.nodes.filter((node) => !silent.includes(node)).map((node) => node.nodeId),
    silent,
    deviceVotes,
    unregistered: Math.max(0, expected - deviceVotes - evidence.nodes.length),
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
const silentDeviceVotes = ({ statuses, heardIds, deviceVotes }: Hearing, evidence: Evidence): number => {
  const waitsForAll = statuses.some((status) => status.flags.includes('WaitForAll'));
  if (waitsForAll && evidence.inventory.device?.algorithm === 'lms') return deviceVotes;
  if (evidence.clusters.kind === 'down') return 0;
  if (evidence.clusters.kind !== 'known') return deviceVotes;
  const mayHaveVote = ownCluster(evidence)?.clients.some(
    (client) => !heardIds.includes(client.nodeId) && effectiveVote(client) !== 'nack',
  );
  return mayHaveVote ? deviceVotes : 0;
};

/** A node that runs alone needs no votes, and another that has met its reservation goes on waiting for it. */
const mayRunAlone = (evidence: Evidence): readonly NodeEvidence[] =>
  evidence.nodes.some(({ wait }) => wait?.waitsFor === 'lone-node')
    ? evidence.nodes.filter(({ quorum }) => quorum.kind !== 'known' && quorum.kind !== 'down')
    : [];

/**
 * Only a node's own fresh view proves that a partition is quorate. That none is quorate needs proof, too: every node reports it, or the silent
 * nodes cannot have enough votes even with all that the arbiter may have given them.
 */
export const verdictOf = (evidence: Evidence): QuorumVerdict => {
  const opinions = evidence.nodes.map((node) => opinionOfNode(evidence, node));
  if (opinions.includes('quorate')) return 'quorate';
  if (!opinions.includes('inquorate') || mayRunAlone(evidence).length > 0) return 'unproven';
  const hearing = hear(evidence);
  if (hearing.silent.length + hearing.unregistered === 0) return 'lost';
  const bar = Math.min(expectedQuorum(evidence), ...hearing.statuses.map((status) => status.quorum));
  return largestSilentPartition(hearing) + silentDeviceVotes(hearing, evidence) >= bar ? 'unproven' : 'lost';
};

const UNPROVEN_CODES: readonly string[] = ['no_fresh_node_view', 'quorum_unproven'] satisfies VoteFindingCode[];

/** Whether it is unknown if any partition is quorate. The state `unknown` alone does not mean that. */
export const isUnproven = (codes: readonly string[]): boolean => codes.some((code) => UNPROVEN_CODES.includes(code));

/** A fresh view of one of its nodes proves that the cluster is quorate. */
export const isProvenQuorate: ClusterRule = (evidence) => {
  const { clusterName } = evidence.inventory;
  const verdict = verdictOf(evidence);
  if (verdict === 'quorate') return null;
  const isOutdated = (node: NodeEvidence): boolean =>
    isViewOlder(evidence, node) || mayHaveInheritedVote(evidence, node);
  const outdated = evidence.nodes.some(isOutdated) && { awaitsReading: true };
  if (verdict === 'lost') {
    const isStarting = evidence.nodes.some((node) => isAboutToAskForVote(evidence, node));
    return voteError('quorum_lost', clusterName, {
      quorum: expectedQuorum(evidence),
      ...(isStarting && { isStarting }),
      ...outdated,
    });
  }
  const heard = evidence.nodes.filter((node) => valueOf(node.quorum) !== null || node.quorum.kind === 'down');
  const lone = mayRunAlone(evidence).map(({ subject }) => subject);
  return heard.length === 0
    ? voteWarning('no_fresh_node_view', clusterName, { hasDevice: evidence.inventory.device !== null })
    : voteWarning('quorum_unproven', clusterName, {
        heard: heard.map((node) => node.subject),
        ...(lone.length > 0 && { mayRunAlone: lone }),
        ...outdated,
      });
};
