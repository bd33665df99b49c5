import type { Instant } from '../kernel/time.ts';
import { isCurrent } from '../votes/rules/state-now.ts';
import type { VoteStateRow } from '../votes/store/vote.entity.ts';
import type { Vote } from './rules/cluster-facts.ts';

const UNKNOWN: Vote = { state: 'unknown', presence: 'unknown', findings: [], arbiterVote: 'unknown' };

/** A stored state whose views have expired says nothing any more. */
export const voteNow = (stored: VoteStateRow | undefined, now: Instant): Vote =>
  stored && (isCurrent(stored, now) || stored.state === 'unknown') ? stored : UNKNOWN;
