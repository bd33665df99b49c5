import type { NodeId } from '../../kernel/names.ts';
import type { QuorumFlag, QuorumStatus } from '../../corosync/tools/quorumtool.ts';
import type { QuorumMember } from '../../corosync/tools/quorumtool-members.ts';
import { configuredNodesAreOurs, membersAreOurs, comparedValuesIn } from './agreement-rules.ts';
import type { Partition } from './device-vote.ts';
import { valueOf, type Evidence, type NodeEvidence } from './evidence.ts';
import { hasForcedVotes } from './forced-vote-rules.ts';
import { opinionOf, ownVotes, countsDeviceVotes, effectiveVote, isConnected, rowVote } from './opinion.ts';
import { allIdsAreKnown, inventoryIds, isTwoNode, ownCluster, sameIds, clientsOf, unwritableIds } from './rule.ts';
import { activePartitionOf, namesOf, type Situation, type Unknown } from './situation.ts';
import { verdictOf } from './verdict.ts';
import { whatIf, type NodeOutcome } from './what-if.ts';
import { arbiterRunsTheAlgorithm, hasNoStrangers, isListedOnce } from './arbiter-rules.ts';

/** With these, votequorum changes the rules as nodes leave (votequorum(5)). */
const NOT_CALCULATED: readonly QuorumFlag[] = ['LastManStanding', 'AutoTieBreaker', 'AllowDownscale'];

const ascending = (ids: readonly NodeId[]): NodeId[] => ids.toSorted((a, b) => a - b);

/**
 * The partitions that the views report. A node that none of them lists is down, or cut off from everybody, which comes to the same.
 * @returns null if two views report something different about one node
 */
const partitionsIn = (evidence: Evidence): Partition[] | null => {
  const ids = inventoryIds(evidence);
  const rings: { members: Partition; ring: string }[] = [];
  for (const { membership, ringId } of comparedValuesIn(evidence)) {
    if (!membership?.some((id) => ids.includes(id))) continue;
    const ring = `${ringId?.representative}.${ringId?.sequence}`;
    const same = rings.find(({ members }) => members.some((id) => membership.includes(id)));
    if (!same) rings.push({ members: ascending(membership), ring });
    else if (!sameIds(same.members, membership) || same.ring !== ring) return null;
  }
  const partitions = rings.map(({ members }) => members);
  const stopped = evidence.nodes.filter(({ quorum }) => quorum.kind === 'down').map(({ nodeId }) => nodeId);
  return partitions.flat().some((id) => stopped.includes(id) || !ids.includes(id)) ? null : partitions;
};

const isConsistent = (status: QuorumStatus): boolean =>
  opinionOf(status) === (status.totalVotes >= status.quorum ? 'quorate' : 'inquorate');

const hasOneVoteEach = (status: QuorumStatus): boolean =>
  status.members.every(({ votes }) => votes === 1) && ownVotes(status) === status.members.length;

/** Why the views of the nodes allow no calculation; null if they do. */
const doubtAbout = (evidence: Evidence, statuses: readonly QuorumStatus[]): string | null => {
  if (statuses.length === 0) return 'none of its nodes was read recently.';
  if (verdictOf(evidence) === 'unproven') return 'the nodes that answer are not quorate, but the others may be.';
  if (hasForcedVotes(evidence)) return 'somebody has overridden its votes.';
  if (!allIdsAreKnown(evidence)) return 'some of its nodes have never been read.';
  if (membersAreOurs(evidence) ?? configuredNodesAreOurs(evidence)) return 'its nodes are not the registered ones.';
  if (new Set(statuses.map(({ quorum }) => quorum)).size > 1) return 'its nodes require different numbers of votes.';
  if (!statuses.every(isConsistent)) return 'a node reports quorum values that do not fit together.';
  if (!statuses.every(hasOneVoteEach)) return 'its nodes do not report exactly one vote each.';
  if (evidence.inventory.device === null && statuses.some(({ device }) => device))
    return 'it has a quorum device whose settings are not known.';
  const [option] = statuses.flatMap(({ flags }) => flags.filter((flag) => NOT_CALCULATED.includes(flag)));
  return option ? `it runs with ${option}, which Umpire cannot calculate.` : null;
};

/** The cluster as it is now: who runs in which partition, and whose device is connected to the arbiter (invariant 35). */
export const presentSituation = (evidence: Evidence): Situation | Unknown => {
  const statuses = evidence.nodes.flatMap(({ quorum }) => valueOf(quorum) ?? []);
  const doubt = doubtAbout(evidence, statuses);
  if (doubt !== null) return { unknown: doubt };
  const partitions = partitionsIn(evidence);
  if (partitions === null) return { unknown: 'its nodes and the arbiter contradict each other about the members.' };

  const nodes = inventoryIds(evidence);
  const running = evidence.nodes.flatMap((node) =>
    node.nodeId !== null && partitions.flat().includes(node.nodeId)
      ? [{ node, id: node.nodeId, connection: connectionOf(evidence, node) }]
      : [],
  );
  const listed = ownCluster(evidence);
  const situation: Situation = {
    nodes,
    names: namesOf(evidence.nodes),
    device: evidence.inventory.device,
    twoNode: evidence.inventory.device === null && isTwoNode(evidence),
    quorum: Math.max(...statuses.map(({ quorum }) => quorum)),
    tieBreaker: listed?.tieBreaker ?? 'lowest',
    activePartition: activePartitionOf(listed),
    down: nodes.filter((id) => !running.some((one) => one.id === id)),
    partitions,
    arbiter: evidence.clusters.kind === 'down' ? 'down' : 'up',
    disconnected: running.filter(({ connection }) => connection === 'disconnected').map(({ id }) => id),
    refused: [],
    unconfirmed: [],
    unwritable: unwritableIds(evidence),
  };
  // A calculation that does not even reproduce the present cannot predict anything.
  const { outcomes } = whatIf(situation);
  const unconfirmed = running.filter(
    ({ node, connection }) =>
      connection === 'unconfirmed' || (connection === 'connected' && !countsAsCalculated(evidence, node, outcomes)),
  );
  return { ...situation, unconfirmed: unconfirmed.map(({ id }) => id) };
};

/** The same for figures about further losses, which only a quorate cluster has. */
export const quorateSituation = (evidence: Evidence): Situation | Unknown =>
  verdictOf(evidence) === 'quorate' ? presentSituation(evidence) : { unknown: 'no partition is known to be quorate.' };

/** Whether the device of a running node is connected to qnetd, so that the node can get the vote. */
type Connection = 'connected' | 'disconnected' | 'unconfirmed';

/** Nodes exchange their flags, so the row of a node that cannot be read is taken from another member. */
const rowOf = ({ nodes }: Evidence, node: NodeEvidence): QuorumMember | undefined =>
  [node, ...nodes].flatMap(({ quorum }) => valueOf(quorum)?.members ?? []).find(({ nodeId }) => nodeId === node.nodeId);

/** @returns null if the node's side does not tell: a device that does not vote may be cut off, or may have been refused */
const nodeSaysConnected = (evidence: Evidence, node: NodeEvidence): boolean | null => {
  const row = rowOf(evidence, node);
  if (node.device.kind === 'down') return false;
  if (row && (row.device === null || row.device === 'not-registered' || !row.device.alive)) return false;
  const daemon = valueOf(node.device);
  if (daemon) return isConnected(daemon);
  return row && rowVote(row) === 'cast' ? true : null;
};

/** Whether qnetd decides among the registered nodes alone, and by the registered algorithm. */
const isPredictable = (evidence: Evidence): boolean =>
  (isListedOnce(evidence) ?? hasNoStrangers(evidence) ?? arbiterRunsTheAlgorithm(evidence)) === null;

/**
 * `connected` needs the arbiter's word, because the views of nodes are older, and their flags outlast the connection. Without qnetd
 * nobody is connected, whatever the nodes last reported.
 */
const connectionOf = (evidence: Evidence, node: NodeEvidence): Connection => {
  if (evidence.inventory.device === null || evidence.clusters.kind === 'down') return 'disconnected';
  const nodeSays = nodeSaysConnected(evidence, node);
  if (evidence.clusters.kind !== 'known') return nodeSays === false ? 'disconnected' : 'unconfirmed';
  const clients = clientsOf(evidence, node).length;
  if (clients === 0) return nodeSays === true ? 'unconfirmed' : 'disconnected';
  return clients === 1 && nodeSays !== false && isPredictable(evidence) ? 'connected' : 'unconfirmed';
};

/** Whether the arbiter and the node both report the vote that was calculated for this connected node. */
const countsAsCalculated = (evidence: Evidence, node: NodeEvidence, outcomes: readonly NodeOutcome[]): boolean => {
  const { device } = evidence.inventory;
  const hasVote = outcomes.some(({ nodeId, votes, partition }) => nodeId === node.nodeId && votes > partition.length);
  if (clientsOf(evidence, node).some((client) => effectiveVote(client) !== (hasVote ? 'ack' : 'nack'))) return false;
  const status = valueOf(node.quorum);
  if (status && device) return countsDeviceVotes(status, device) === hasVote;
  const row = rowOf(evidence, node);
  return row === undefined || (rowVote(row) === 'cast') === hasVote;
};
