import { countsFor, coversAt, type MaintenanceWindow } from '../../../inventory/maintenance/rules/window.ts';
import type { Finding } from '../../../kernel/finding.ts';
import type { Instant } from '../../../kernel/time.ts';
import { hasProbablyStopped, isSplitSuspected } from '../../../votes/rules/split-brain.ts';
import { stateNow } from '../../../votes/rules/state-now.ts';
import type { State } from '../../../votes/rules/vote-state.ts';

interface StoredVote {
  readonly state: State;
  readonly since: Instant;
  readonly findings: readonly Finding[];
  readonly freshUntil: Instant | null;
}

/** Whether a window is open that was created before the trouble began. */
export const isAnnounced = (since: Instant, windows: readonly MaintenanceWindow[], now: Instant): boolean =>
  windows.some((window) => countsFor(window, since) && coversAt(window, now));

/** A window keeps a lost quorum from waking anybody, but whoever looks must see that the guests have stopped, or may run twice. */
const isGrave = (vote: StoredVote): boolean =>
  vote.state === 'lost' || hasProbablyStopped(vote) || isSplitSuspected(vote);

/** Whether the vote is not ok, and needs no attention because that was announced. */
export const isVoteAnnounced = (vote: StoredVote, windows: readonly MaintenanceWindow[], now: Instant): boolean => {
  const since = vote.state === 'ok' ? (vote.freshUntil ?? vote.since) : vote.since;
  return stateNow(vote, now) !== 'ok' && !isGrave(vote) && isAnnounced(since, windows, now);
};
