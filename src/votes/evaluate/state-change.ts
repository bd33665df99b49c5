import { isInFuture } from '../../kernel/clock-change.ts';
import { findingsKey, info, warning, type Finding } from '../../kernel/finding.ts';
import { iso, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { Evaluation } from './evaluate-votes.ts';
import type { VoteStateRow, VoteTransition } from '../store/vote.entity.ts';

export type NewTransition = Omit<VoteTransition, 'id'>;

/** The database changes that an evaluation causes. */
export interface StateChange {
  /** The new row; null if nothing has changed. */
  readonly row: VoteStateRow | null;
  readonly transitions: readonly NewTransition[];
}

/** An evaluation is due when the first view expires. If it is later than this, the service was not watching. */
const UNWATCHED_MS = 15 * SECOND_MS;

/** @param gap the time before the evaluation in which the service did not watch, see `gapBetween` */
export const stateChange = (
  before: VoteStateRow | undefined,
  evaluation: Evaluation,
  gap: NewTransition | null,
): StateChange => {
  const isGapNews = gap && before && before.presence !== 'unknown';
  const known = isGapNews ? { ...before, state: gap.to, presence: gap.presence, since: gap.at } : before;
  const row = rowOf(known, evaluation);
  const { clusterId, customerId, state, presence, findings, judgedAt: at } = row;
  const transitions = isGapNews ? [gap] : [];
  if (known?.state !== state || known.presence !== presence)
    transitions.push({ clusterId, customerId, at, from: known?.state ?? null, to: state, presence, findings });
  const isUnchanged = before && !gap && !isInFuture(before.judgedAt, at) && !differs(before, row);
  return { row: isUnchanged ? null : row, transitions };
};

const rowOf = (known: VoteStateRow | undefined, { cluster, vote, at, freshUntil }: Evaluation): VoteStateRow => {
  const { state, presence, findings, arbiter, lossesSurvived, votes } = vote;
  return {
    clusterId: cluster.id,
    customerId: cluster.customerId,
    state,
    presence,
    findings,
    since: known?.state === state ? (Math.min(known.since, at) as Instant) : at,
    arbiterVote: arbiter.vote,
    lossesWithArbiter: lossesSurvived.withArbiter,
    lossesWithoutArbiter: lossesSurvived.withoutArbiter,
    votes,
    judgedAt: at,
    freshUntil,
    evaluateAt: at,
  };
};

/**
 * Ends the history of a cluster that is no longer watched, at the time when its last views expired. Otherwise its last state would seem to
 * continue, and the time without events after it would count as time in which it ran.
 */
export const closing = (before: VoteStateRow, now: Instant): NewTransition => {
  const at = Math.min(before.freshUntil ?? now, now) as Instant;
  return toUnknown(before, at, info('vote_watched_no_more', 'service'));
};

const toUnknown = ({ clusterId, customerId, state }: VoteStateRow, at: Instant, finding: Finding): NewTransition => ({
  clusterId,
  customerId,
  at,
  from: state,
  to: 'unknown',
  presence: 'unknown',
  findings: [finding],
});

/**
 * Marks the time in which the service did not watch, for example because it was down, as unknown. It begins when the last views expired.
 * Null if the evaluation came on time.
 */
export const gapBetween = (before: VoteStateRow, now: Instant): NewTransition | null => {
  const { freshUntil } = before;
  if (freshUntil === null || now - freshUntil <= UNWATCHED_MS) return null;
  const finding = warning('vote_not_watched', 'service', { from: iso(freshUntil), to: iso(now) });
  return toUnknown(before, freshUntil, finding);
};

/** Whether anything differs that users or alerts see. */
const differs = (known: VoteStateRow, now: VoteStateRow): boolean =>
  known.state !== now.state ||
  known.presence !== now.presence ||
  known.lossesWithArbiter !== now.lossesWithArbiter ||
  known.lossesWithoutArbiter !== now.lossesWithoutArbiter ||
  known.arbiterVote !== now.arbiterVote ||
  JSON.stringify(known.votes) !== JSON.stringify(now.votes) ||
  findingsKey(known.findings) !== findingsKey(now.findings);
