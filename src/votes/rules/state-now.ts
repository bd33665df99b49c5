import { plus, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { State } from './vote-state.ts';

/**
 * How long a stored state stays valid after its views have expired. `WatchFreshness` runs every second and needs a moment to evaluate clusters
 * again; without this, a few clusters would always appear as unknown for a moment.
 */
export const JUDGING_MS = 5 * SECOND_MS;

/** A stored state whose views expired before this moment is no longer valid. */
export const countsSince = (now: Instant): Instant => plus(now, -JUDGING_MS);

type StoredState = { readonly freshUntil: Instant | null };

/** Whether the views behind a stored state are still fresh. */
export const isCurrent = ({ freshUntil }: StoredState, now: Instant): boolean =>
  freshUntil !== null && freshUntil >= countsSince(now);

/**
 * The stored state, or `unknown` if its views have expired since (invariant 21).
 * @param vote null if the cluster was never evaluated
 */
export const stateNow = (vote: ({ readonly state: State } & StoredState) | null, now: Instant): State =>
  vote !== null && isCurrent(vote, now) ? vote.state : 'unknown';
