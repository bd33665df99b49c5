import { error, info, warning, type Finding } from '../../kernel/finding.ts';
import { weigh } from './evidence.ts';
import { ownVotes } from './opinion.ts';
import { withoutPushes } from './pushes.ts';
import { isUnproven } from './verdict.ts';
import type { VoteEvidence } from './views.ts';
import type { VoteFindingCode } from './vote-finding.ts';
import { voteState } from './judge-vote.ts';
import type { State } from './vote-state.ts';

/** What would happen to a cluster if its qnetd stopped now. `lost`: it has already lost quorum. */
export type Impact = 'stays-quorate' | 'would-lose' | 'not-known' | 'lost';

/** The state of a cluster according to its fresh views. */
export interface ClusterStanding {
  readonly name: string;
  readonly state: State;
  /** The nodes' own votes, and the votes needed for quorum. Null if unknown, or not needed because the state decides. */
  readonly votes: { readonly own: number; readonly quorum: number } | null;
  /** The codes of its findings. */
  readonly codes: readonly VoteFindingCode[];
}

export interface RestartImpact {
  readonly impact: Impact;
  readonly reason: Finding;
}

/** With one of these findings, the figures of one node may not apply to the others. */
const CONTRADICTIONS: readonly VoteFindingCode[] = [
  'two_quorate_partitions',
  'memberships_differ',
  'ring_ids_differ',
  'quorum_in_transition',
  'quorum_differs',
  'unexpected_member',
];

const notKnown = (name: string, why: string): RestartImpact => ({
  impact: 'not-known',
  reason: warning(
    'restart_impact_unknown',
    name,
    `It is unknown whether this cluster would stay quorate without qnetd: ${why} Assume that it would lose quorum.`,
  ),
});

const byVotes = (name: string, { own, quorum }: NonNullable<ClusterStanding['votes']>): RestartImpact => {
  const params = { votesWithoutDevice: own, quorum };
  if (own >= quorum) {
    const text = `Its nodes have ${own} votes of their own, and ${quorum} are needed for quorum.`;
    return { impact: 'stays-quorate', reason: info('restart_keeps_quorum', name, text, params) };
  }
  const text = `Its nodes have only ${own} of the ${quorum} votes needed for quorum, so it depends on the arbiter's vote. Bring its nodes back first.`;
  return { impact: 'would-lose', reason: error('restart_loses_quorum', name, text, params) };
};

/**
 * Whether a cluster would lose quorum if qnetd stopped now, that is, whether the nodes' own votes are enough (invariants 4 and 5). In an `ok`
 * cluster every node is online, so they always are. Anything unknown counts as lost. A missing view alone does not make the result unknown,
 * because one node with a fresh view shows which others are online.
 */
export const restartImpact = ({ name, state, votes, codes }: ClusterStanding): RestartImpact => {
  if (state === 'lost') {
    const text = 'The cluster has already lost quorum. It may need the arbiter to recover.';
    return { impact: 'lost', reason: info('quorum_lost_already', name, text) };
  }
  if (state === 'unknown' && (votes === null || isUnproven(codes))) {
    return notKnown(name, 'none of its nodes was read recently.');
  }
  if (state === 'ok') {
    const text = 'All its nodes are online, and they have quorum without the device.';
    return { impact: 'stays-quorate', reason: info('restart_keeps_quorum', name, text) };
  }
  const doubt = codes.find((code) => CONTRADICTIONS.includes(code));
  if (doubt !== undefined) return notKnown(name, `its nodes contradict each other (${doubt}).`);
  return votes ? byVotes(name, votes) : notKnown(name, 'the votes of its nodes could not be read.');
};

const impactIn = (evidence: VoteEvidence): RestartImpact => {
  const { state, findings } = voteState(evidence);
  const { reference, inventory } = weigh(evidence);
  return restartImpact({
    name: inventory.clusterName,
    state,
    codes: findings.map(({ code }) => code),
    votes: reference && { own: ownVotes(reference), quorum: reference.quorum },
  });
};

const WORST_FIRST: readonly Impact[] = ['would-lose', 'not-known', 'lost', 'stays-quorate'];

/**
 * The same from all views of a cluster. As for the state, reports from agents count only if they make the result worse: an attacker with a
 * node's token must not be able to make an unsafe restart look safe.
 */
export const restartImpactFrom = (evidence: VoteEvidence): RestartImpact => {
  const [polled, reported] = [impactIn(withoutPushes(evidence)), impactIn(evidence)];
  return WORST_FIRST.indexOf(reported.impact) < WORST_FIRST.indexOf(polled.impact) ? reported : polled;
};

/** Whether qnetd can stop: every cluster is known to keep quorum, or has already lost it. */
export const isSafe = (impacts: readonly Pick<RestartImpact, 'impact'>[]): boolean =>
  impacts.every(({ impact }) => impact === 'stays-quorate' || impact === 'lost');
