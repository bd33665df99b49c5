import type { NodeId } from '../../kernel/names.ts';
import type { Instant } from '../../kernel/time.ts';
import type { QuorumStatus } from '../../corosync/tools/quorumtool.ts';
import { subjectOf } from '../../inventory/clusters/rules/node-subject.ts';
import { valueOf, evidenceIn, type NodeEvidence, type Evidence } from './evidence.ts';
import { hasForcedVotes } from './forced-vote-rules.ts';
import { findingsIn } from './healthy-cluster.ts';
import { lossesSurvived } from './losses.ts';
import { effectiveVote, opinionOf, isSupersededBy } from './opinion.ts';
import type { ArbiterVote, Presence, SourceState, State, Votes, VoteState } from './vote-state.ts';
import { quorateSituation } from './present-situation.ts';
import { loweredByPushes } from './pushes.ts';
import { deviceVoteOf } from './risk-rules.ts';
import { expectedQuorum, ownCluster } from './rule.ts';
import { isMissingView } from './view-rules.ts';
import { hasTwoVotes } from './split-brain.ts';
import { verdictOf } from './verdict.ts';
import { ageMs, isFresh, type ClusterViews } from './views.ts';
import { voteInfo, type VoteFinding } from './vote-finding.ts';

/**
 * Names the nodes that print more than is stored. During an outage the readings of healthy nodes keep changing too, so their rate counts
 * only while the vote is `ok`.
 */
const excessFindings = ({ inventory, nodes, at, limits }: ClusterViews, state: State): VoteFinding[] =>
  inventory.nodes.flatMap((node) => {
    const kinds = nodes
      .filter((view) => view.id === node.id && isFresh(view, at, limits.nodeFreshMs))
      .map((view) => ('excess' in view ? view.excess : undefined));
    const reason = kinds.includes('size') ? 'size' : kinds.includes('rate') && state === 'ok' ? 'rate' : null;
    return reason ? [voteInfo('node_output_excessive', subjectOf(node, inventory.nodes), { reason })] : [];
  });

/** If either side denies the vote, it is absent: `present` needs proof. */
export const presenceOf = ({ state, votes, arbiter }: Pick<VoteState, 'state' | 'votes' | 'arbiter'>): Presence => {
  if (state === 'ok') return 'present';
  if (state === 'unknown') return 'unknown';
  const nodesCountIt = (votes.qdevice ?? 0) > 0;
  const arbiterDeniesIt = arbiter.vote !== 'ack' && arbiter.vote !== 'unknown';
  return state === 'at-risk' && nodesCountIt && !arbiterDeniesIt ? 'degraded' : 'absent';
};

/**
 * A quorate cluster is `ok` only if every rule holds. It is `at-risk` as soon as a fault is seen, even if it could survive another failure.
 * If views are merely missing, its health is neither proven nor disproven, so the state is `unknown` (invariant 21: stale is unknown).
 */
const stateOf = (evidence: Evidence, findings: readonly VoteFinding[]): State => {
  const verdict = verdictOf(evidence);
  if (verdict === 'lost' || hasTwoVotes({ findings })) return 'lost';
  if (verdict === 'unproven') return 'unknown';
  // Guests stay frozen after their node has left the cluster. That takes no vote away, and must not fail the job that removes the node.
  const problems = findings.filter(({ code, severity }) => severity !== 'info' && code !== 'guests_frozen');
  if (problems.length === 0) return 'ok';
  return problems.every(isMissingView) ? 'unknown' : 'at-risk';
};

/**
 * Whenever corosync rereads its settings, in a reload or a hand-over, it expects only the votes of the nodelist. It adds the device's
 * once all votes have been there together, so half of a cluster of three votes prints "2 of 2". The quorum is the same.
 */
const expectedVotesIn = (evidence: Evidence, { expectedVotes, quorum }: QuorumStatus): number => {
  const { inventory, nodes } = evidence;
  const isAsRecorded =
    expectedVotes === nodes.length &&
    quorum === expectedQuorum(evidence) &&
    !hasForcedVotes(evidence) &&
    !nodes.some((node) => node.lacksItsDevice);
  return expectedVotes + (isAsRecorded ? (inventory.device?.votes ?? 0) : 0);
};

const votesIn = (evidence: Evidence): Votes => {
  const { reference } = evidence;
  return {
    expected: reference && expectedVotesIn(evidence, reference),
    total: reference?.totalVotes ?? null,
    quorum: reference?.quorum ?? null,
    qdevice: reference && (reference.device?.votes ?? 0),
  };
};

/** Whether qnetd has heard of a later membership that lacks the node. It is read more often than the nodes are. */
const hasLeftSince = (evidence: Evidence, reference: QuorumStatus, nodeId: NodeId): boolean =>
  (ownCluster(evidence)?.clients ?? []).some(
    (client) => isSupersededBy(reference, client) && client.membership?.includes(nodeId) === false,
  );

/** If a partition is quorate, all nodes outside it are offline. Otherwise only nodes that are seen running are known to be online. */
const isOnlineNow = (evidence: Evidence, node: NodeEvidence): boolean | null => {
  const { reference } = evidence;
  if (node.quorum.kind === 'down') return false;
  if (reference === null || node.nodeId === null) return null;
  if (reference.members.some((member) => member.nodeId === node.nodeId))
    return hasLeftSince(evidence, reference, node.nodeId) ? null : true;
  if (opinionOf(reference) === 'quorate') return false;
  return valueOf(node.quorum) ? true : null;
};

/** One value for all clients. A split cluster has `ack` if one of its partitions has it. */
const arbiterVoteIn = (evidence: Evidence): ArbiterVote => {
  if (valueOf(evidence.clusters) === null) return 'unknown';
  const clients = ownCluster(evidence)?.clients ?? [];
  const effective = clients.map(effectiveVote);
  if (effective.includes('ack')) return 'ack';
  if (clients.some((client) => client.vote?.sent === 'waitForReply')) return 'wait-for-reply';
  if (clients.some((client) => client.vote?.sent === 'askLater')) return 'ask-later';
  return effective.includes('nack') ? 'nack' : 'none';
};

/** Leaves out failed readings, which are findings and not sources. */
const sourcesOf = ({ arbiter, nodes, at, limits }: ClusterViews): readonly SourceState[] => {
  const source = (name: SourceState['source'], view: { readonly at: Instant }, limitMs: number): SourceState => ({
    source: name,
    at: view.at,
    ageMs: ageMs(view, at),
    fresh: isFresh(view, at, limitMs),
  });
  const readings = nodes
    .filter((view) => 'quorum' in view)
    .toSorted((a, b) => (a.address === b.address ? b.at - a.at : a.address < b.address ? -1 : 1));
  return [
    ...(arbiter === null ? [] : [source('arbiter', arbiter, limits.arbiterFreshMs)]),
    ...readings.map((view) => source(view.source ?? 'node', view, limits.nodeFreshMs)),
  ];
};

/** Evaluates all views equally, including the reports of agents. */
const evaluate = (views: ClusterViews): VoteState => {
  const evidence = evidenceIn(views);
  const findings = findingsIn(evidence);
  const facts = {
    state: stateOf(evidence, findings),
    findings,
    votes: votesIn(evidence),
    nodes: evidence.nodes.map((node) => ({
      nodeId: node.nodeId,
      name: node.name,
      online: isOnlineNow(evidence, node),
      qdevice: deviceVoteOf(evidence, node),
    })),
    arbiter: { vote: arbiterVoteIn(evidence) },
    lossesSurvived: lossesSurvived(
      hasTwoVotes({ findings }) ? { unknown: 'it has two votes.' } : quorateSituation(evidence),
    ),
    sources: sourcesOf(views),
  };
  return { ...facts, presence: presenceOf(facts) };
};

/**
 * Evaluates the vote of a cluster from the newest views of its arbiter and nodes.
 *
 * `ok`: the cluster is quorate, every node is online and counts the device's vote, and the views of all nodes and the arbiter are fresh and
 * agree. `at-risk`: the cluster is provably quorate, but one of these conditions is provably violated. `lost`: provably, no partition is
 * quorate, or two are, or two qnetds vote. `unknown`: none of these is proven, for example because a view is missing.
 * A cluster without a device is evaluated without the rules for the device, and is never `ok` (`no_device`).
 * Reports from agents can make the state worse, but never better.
 *
 * A single reading decides, except about two votes. While the membership changes, nodes contradict each other for some seconds.
 */
export const voteState = (views: ClusterViews): VoteState => {
  const vote = loweredByPushes(evaluate, views);
  return { ...vote, findings: [...vote.findings, ...excessFindings(views, vote.state)] };
};
