import { countsFor, coversAt, excusing, type MaintenanceWindow } from '../../../inventory/maintenance/rules/window.ts';
import type { Finding } from '../../../kernel/finding.ts';
import type { Instant } from '../../../kernel/time.ts';
import {
  hasProbablyStopped,
  hasTwoVotes,
  isDark,
  isSplitSuspected,
  lacksNode,
} from '../../../votes/rules/split-brain.ts';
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

/** Whether the vote is not ok, and needs no attention because that was announced. */
export const isVoteAnnounced = (vote: StoredVote, windows: readonly MaintenanceWindow[], now: Instant): boolean => {
  const since = vote.state === 'ok' ? (vote.freshUntil ?? vote.since) : vote.since;
  // No window excuses guests that may run twice.
  if (stateNow(vote, now) === 'ok' || hasTwoVotes(vote) || isSplitSuspected(vote)) return false;
  const isStop = vote.state === 'lost' || hasProbablyStopped(vote) || isDark(vote);
  return isAnnounced(since, excusing(windows, { isStop, isNodeAway: lacksNode(vote) }), now);
};
