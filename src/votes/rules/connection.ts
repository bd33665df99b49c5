import { arbiterRunsTheAlgorithm, hasNoStrangers, isListedOnce } from './arbiter-rules.ts';
import { valueOf, type NodeEvidence, type Evidence } from './evidence.ts';
import { countsDeviceVotes, effectiveVote, isConnected, rowVote } from './opinion.ts';
import { clientsOf } from './rule.ts';
import type { QuorumMember } from '../../corosync/tools/quorumtool-members.ts';
import type { NodeOutcome } from './what-if.ts';

/** Whether the device of a running node is connected to qnetd, so that the node can get the vote. */
export type Connection = 'connected' | 'disconnected' | 'unconfirmed';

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
export const connectionOf = (evidence: Evidence, node: NodeEvidence): Connection => {
  if (evidence.inventory.device === null || evidence.clusters.kind === 'down') return 'disconnected';
  const nodeSays = nodeSaysConnected(evidence, node);
  if (evidence.clusters.kind !== 'known') return nodeSays === false ? 'disconnected' : 'unconfirmed';
  const clients = clientsOf(evidence, node).length;
  if (clients === 0) return nodeSays === true ? 'unconfirmed' : 'disconnected';
  return clients === 1 && nodeSays !== false && isPredictable(evidence) ? 'connected' : 'unconfirmed';
};

/** Whether the arbiter and the node both report the vote that was calculated for this connected node. */
export const countsAsCalculated = (
  evidence: Evidence,
  node: NodeEvidence,
  outcomes: readonly NodeOutcome[],
): boolean => {
  const { device } = evidence.inventory;
  const hasVote = outcomes.some(({ nodeId, votes, partition }) => nodeId === node.nodeId && votes > partition.length);
  if (clientsOf(evidence, node).some((client) => effectiveVote(client) !== (hasVote ? 'ack' : 'nack'))) return false;
  const status = valueOf(node.quorum);
  if (status && device) return countsDeviceVotes(status, device) === hasVote;
  const row = rowOf(evidence, node);
  return row === undefined || (rowVote(row) === 'cast') === hasVote;
};
