import type { AbsenceReason } from '../../kernel/findings/vote-nodes.ts';
import type { QuorumStatus } from '../../corosync/tools/quorumtool.ts';
import { SKEW_MS } from './cadence.ts';
import { valueOf, type NodeEvidence, type Evidence } from './evidence.ts';
import { isQuorate } from './ha-rules.ts';
import { effectiveVote, opinionOf, isEarlierRing, isSameRing, joiningMembers } from './opinion.ts';
import { about, clientsOf, ownCluster, type NodeRule } from './rule.ts';
import { voteError } from './vote-finding.ts';

/** qnetd gives it the vote for a membership without the other side, so it has outlived the split. */
const runsApart = (evidence: Evidence, node: NodeEvidence, reference: QuorumStatus): boolean =>
  clientsOf(evidence, node).some(
    (client) => effectiveVote(client) === 'ack' && client.membership?.includes(reference.nodeId) === false,
  );

const wasShutDown = ({ nodes }: Evidence, node: NodeEvidence, reference: QuorumStatus): boolean =>
  nodes.some(
    ({ departures }) =>
      departures &&
      isSameRing(departures.ringId, reference.ringId) &&
      departures.nodeIds.some((id) => id === node.nodeId),
  );

const reasonOf = (evidence: Evidence, node: NodeEvidence, reference: QuorumStatus): AbsenceReason | null => {
  if (runsApart(evidence, node, reference)) return 'cut_off';
  if (!wasShutDown(evidence, node, reference)) return null;
  const hasStartedAgain = clientsOf(evidence, node).some(
    ({ membership }) => membership?.includes(reference.nodeId) === false,
  );
  return hasStartedAgain && node.quorum.kind === 'unreachable' ? 'cut_off' : 'shut_down';
};

/** The devices of the members have it no longer on their list of nodes. */
const hasLeft = ({ nodes }: Evidence, { nodeId }: NodeEvidence, { members }: QuorumStatus): boolean =>
  nodes
    .flatMap((node) => valueOf(node.device) ?? [])
    .filter((daemon) => members.some((member) => member.nodeId === daemon.nodeId))
    .some(({ configuredNodes }) => !configuredNodes.some((listed) => listed.nodeId === nodeId));

const outdatedMembers = ({ nodes }: Evidence, { members }: QuorumStatus): string[] =>
  nodes
    .filter(({ mayBeOutdated, nodeId }) => mayBeOutdated && members.some((member) => member.nodeId === nodeId))
    .map(({ name }) => name);

/** HA recovers guests only on a node that is not in its maintenance mode. @returns the node that must leave that mode, if all members are in it */
const drainedSurvivor = (evidence: Evidence, reference: QuorumStatus): string | undefined => {
  const members = evidence.nodes.filter(({ nodeId }) => reference.members.some((member) => member.nodeId === nodeId));
  const drained = members.filter(isQuorate).flatMap(({ haMaintenance = [] }) => haMaintenance);
  return members.every(({ name }) => drained.includes(name)) ? members[0]?.name : undefined;
};

/** If no node can be read, qnetd still knows the members of the partition that has its vote. */
const isMemberAtArbiter: NodeRule = (evidence, node) => {
  const clients = ownCluster(evidence)?.clients.toSorted((a, b) => a.nodeId - b.nodeId);
  const voted = clients?.find((client) => effectiveVote(client) === 'ack');
  const members = voted?.membership;
  if (!voted || !members || members.some((id) => id === node.nodeId) || node.quorum.kind === 'foreign') return null;
  const seen = { seenBy: voted.nodeId, members: members.toSorted((a, b) => a - b), address: node.address };
  const isCutOff = clientsOf(evidence, node).some((client) => client.membership?.includes(voted.nodeId) === false);
  return voteError('node_offline', about(node), { ...seen, ...(isCutOff && { reason: 'cut_off' }) });
};

/** The node is a member of the partition from which the figures are taken. */
export const isOnline: NodeRule = (evidence, node) => {
  const { reference } = evidence;
  if (node.nodeId === null) return null;
  if (reference === null) return isMemberAtArbiter(evidence, node);
  if (reference.members.some((member) => member.nodeId === node.nodeId)) return null;
  const isJoining = evidence.nodes.some(({ quorum, device }) => {
    const status = valueOf(quorum);
    return status && opinionOf(reference) !== 'quorate' && joiningMembers(status, valueOf(device)).length > 0;
  });
  if (isJoining) return null;
  const reason = reasonOf(evidence, node, reference);
  // corosync begins in a ring of its own, and needs some seconds to find the others.
  const witness = evidence.nodes.find((one) => one.nodeId === reference.nodeId);
  const isStarting =
    valueOf(node.quorum) === null ? witness?.isCorosyncStarting : node.isCorosyncNew || witness?.isCorosyncNew;
  const hasOlderRing = isEarlierRing(valueOf(node.quorum)?.ringId ?? reference.ringId, reference.ringId);
  const isViewOlder = hasOlderRing && (node.unchanged?.to ?? Infinity) + SKEW_MS < (witness?.unchanged?.from ?? 0);
  const outdated = outdatedMembers(evidence, reference);
  const drained = drainedSurvivor(evidence, reference);
  return voteError('node_offline', about(node), {
    seenBy: reference.nodeId,
    members: reference.members.map((member) => member.nodeId).toSorted((a, b) => a - b),
    address: node.address,
    ...(reason && { reason }),
    ...(isStarting && { isStarting }),
    ...(reason === 'shut_down' && isViewOlder && { isViewOlder }),
    ...(hasLeft(evidence, node, reference) && { hasLeft: true }),
    ...(drained && { drained }),
    ...(outdated.length > 0 && { mayBeNewerThan: outdated }),
  });
};
