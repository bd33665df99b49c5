import { error, type Finding } from '../../kernel/finding.ts';
import type { NodeId } from '../../kernel/names.ts';
import type { TieBreaker } from '../../corosync/tools/qnetd-tool.ts';
import { expectedVotesOf, quorumNeeded, type ArbiterPresence, type Device, type Shape } from './arithmetic.ts';
import {
  deviceVote,
  grant,
  nodesInWords,
  type Grant,
  type NodeNames,
  type Partition,
  type Reason,
} from './device-vote.ts';

export interface WhatIfQuestion {
  /** Every configured node. */
  readonly nodes: readonly NodeId[];
  readonly device: Device | null;
  readonly tieBreaker: TieBreaker;
  readonly down: readonly NodeId[];
  /** `down`: no node reaches qnetd. */
  readonly arbiter: ArbiterPresence;
  /** How the running nodes are split. By default they all see each other. */
  readonly partitions?: readonly Partition[];
  /** The nodes that last had the vote, for keepActivePartitionTieBreaker. Unknown by default. */
  readonly activePartition?: Partition | null;
  readonly twoNode?: boolean;
  /** Running nodes whose device is stopped or cannot reach qnetd. None by default. */
  readonly disconnected?: readonly NodeId[];
  /** Connected nodes to which qnetd has refused the vote, and for which it does not decide again. None by default. */
  readonly refused?: readonly NodeId[];
  /** The votes that the nodes require. By default those that fit the cluster; somebody may have lowered them. */
  readonly quorum?: number;
  readonly names?: NodeNames;
}

export interface NodeOutcome {
  readonly nodeId: NodeId;
  /** The nodes it sees, itself included. */
  readonly partition: Partition;
  /** The votes that it counts: its partition's, plus the device's if qnetd grants them. */
  readonly votes: number;
  readonly quorate: boolean;
}

export interface WhatIf {
  readonly expectedVotes: number;
  readonly quorum: number;
  /** The nodes that stay quorate, ascending. */
  readonly quorate: readonly NodeId[];
  /** One for each running node, ascending. */
  readonly outcomes: readonly NodeOutcome[];
  /** The reasoning, step by step. */
  readonly reasons: readonly Reason[];
}

const VOTEQUORUM = 'corosync exec/votequorum.c:calculate_quorum';

const ascending = (nodes: readonly NodeId[]): NodeId[] => nodes.toSorted((a, b) => a - b);

const unknownNodes = (question: WhatIfQuestion): Finding[] => {
  const mentioned = [...question.down, ...(question.partitions ?? []).flat(), ...(question.activePartition ?? [])];
  const unknown = [...new Set(mentioned)].filter((id) => !question.nodes.includes(id));
  if (unknown.length === 0) return [];
  return [
    error('what_if_unknown_node', 'down', {
      unknown,
      detail: { unknown: nodesInWords(ascending(unknown)), known: ascending(question.nodes).join(', ') },
    }),
  ];
};

const badPartitions = (question: WhatIfQuestion): Finding[] => {
  const up = question.nodes.filter((id) => !question.down.includes(id));
  const placed = question.partitions?.flat() ?? up;
  const eachOnce = placed.length === up.length && up.every((id) => placed.includes(id));
  if (eachOnce && !question.partitions?.some((partition) => partition.length === 0)) return [];
  return [error('what_if_bad_partitions', 'partitions', { up })];
};

/** qnetd accepts such a tie-breaker, but the result then depends on the order of its clients, which is not predictable. */
const unknownTieBreaker = ({ tieBreaker, nodes }: WhatIfQuestion): Finding[] => {
  if (typeof tieBreaker !== 'number' || nodes.includes(tieBreaker)) return [];
  return [error('what_if_unknown_tie_breaker', 'tieBreaker', { tieBreaker })];
};

/** @returns `what_if_…` errors if the question does not fit the cluster */
export const problemsIn = (question: WhatIfQuestion): Finding[] => [
  ...unknownNodes(question),
  ...badPartitions(question),
  ...unknownTieBreaker(question),
];

const grantIn = (question: WhatIfQuestion, partitions: readonly Partition[]): Grant => {
  const { device, arbiter, nodes, tieBreaker, activePartition = null, disconnected, names } = question;
  if (device === null) return grant([], 'There is no device: only the nodes vote.', 'votequorum(5)');
  if (arbiter === 'down') {
    const source = `corosync-qdevice qdevice-net-algo-${device.algorithm}.c:qdevice_net_algo_${device.algorithm}_disconnected`;
    return grant([], 'The arbiter is unavailable, so no node counts the votes of the device.', source);
  }
  const granted = deviceVote({
    device,
    configured: nodes,
    partitions,
    disconnected,
    tieBreaker,
    activePartition,
    names,
  });
  const refused = granted.holders.filter((id) => question.refused?.includes(id));
  if (refused.length === 0) return granted;
  return grant(
    granted.holders.filter((id) => !refused.includes(id)),
    `lms: the arbiter has already refused its votes to ${nodesInWords(refused, names)}, and does not decide again when nodes of another partition fail.`,
    'corosync-qdevice qnetd-algo-lms.c:qnetd_algo_lms_client_disconnect',
  );
};

const countInWords = (
  { nodeId, partition, votes, quorate }: NodeOutcome,
  quorum: number,
  names?: NodeNames,
): Reason => ({
  text: `${names?.get(nodeId) ?? `Node ${nodeId}`} sees ${nodesInWords(partition, names)} and counts ${votes} of the ${quorum} votes it needs: ${quorate ? 'quorate' : 'not quorate'}.`,
  source: VOTEQUORUM,
});

const barText = (shape: Shape, quorum: number): string => {
  if (quorum !== quorumNeeded(shape))
    return `The nodes require ${quorum} for quorum now, not the usual ${quorumNeeded(shape)} votes.`;
  return quorum === 1 && shape.nodeCount === 2
    ? 'two_node is set: 1 vote is enough, so after a network split both halves continue and only fencing decides between them.'
    : `${expectedVotesOf(shape)} votes are expected, so ${quorum} are needed for quorum.`;
};

const splitBrain = (quorate: readonly NodeOutcome[]): Reason[] =>
  new Set(quorate.map((outcome) => outcome.partition.join(','))).size > 1
    ? [{ text: 'More than one partition is quorate: without fencing this is a split brain.', source: 'votequorum(5)' }]
    : [];

/**
 * Which nodes are quorate in a condition that is described in full. This is only arithmetic: for a real cluster, ask `predict`.
 *
 * Calculated for the stable state after a failure. It assumes that the cluster was complete once, that heuristics are off, and that lms
 * runs without `wait_for_all`. A node counts the device's votes only when its OWN qdevice casts them
 * (`NODE_FLAGS_QDEVICE_CAST_VOTE` of `us`, corosync `exec/votequorum.c`).
 */
export const whatIf = (question: WhatIfQuestion): WhatIf => {
  const { nodes, down, device, twoNode = false } = question;
  const shape: Shape = { nodeCount: nodes.length, device, twoNode };
  const quorum = question.quorum ?? quorumNeeded(shape);
  const up = ascending(nodes.filter((id) => !down.includes(id)));
  const partitions = question.partitions ?? (up.length > 0 ? [up] : []);
  const { holders, reason } = grantIn(question, partitions.map(ascending));
  const outcomes = up.map((id): NodeOutcome => {
    const partition = partitions.find((candidate) => candidate.includes(id)) ?? [id];
    const votes = partition.length + (device && holders.includes(id) ? device.votes : 0);
    return { nodeId: id, partition: ascending(partition), votes, quorate: votes >= quorum };
  });
  const quorate = outcomes.filter((outcome) => outcome.quorate);
  const counts = outcomes.map((outcome) => countInWords(outcome, quorum, question.names));
  return {
    expectedVotes: expectedVotesOf(shape),
    quorum,
    quorate: quorate.map((outcome) => outcome.nodeId),
    outcomes,
    reasons: [{ text: barText(shape, quorum), source: VOTEQUORUM }, reason, ...counts, ...splitBrain(quorate)],
  };
};
