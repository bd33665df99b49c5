import { isHostAway } from '../../changes/rules/jobs/resumption.ts';
import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import type { Finding } from '../../kernel/finding.ts';
import { MINUTE_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';

interface Circumstances {
  /** The latest job of the lock. */
  readonly job: {
    readonly kind: string;
    readonly state: string;
    readonly endedAt: Instant | null;
    readonly finding: Finding | null;
  } | null;
  readonly isPeerDown: boolean;
  /** When a job for the lock was last planned. */
  readonly plannedAt: Instant | undefined;
}

const LOOK_AGAIN_MS = 10 * SECOND_MS;
/** Each plan logs in to every node, and an overdue lock may be held for days. */
const LOOK_AGAIN_IF_OVERDUE_MS = MINUTE_MS;
/** A return that has failed would probably fail again at once. */
const AFTER_FAILURE_MS = 5 * MINUTE_MS;

/** The plan of the next job is refused for as long as that lasts, so it needs no pause. */
const isFault = (finding: Finding | null): boolean =>
  finding !== null && (isHostAway(finding) || finding.params['isFault'] === true);

/** What Umpire does next for a lock that is held. No time ends one (invariant 55). */
export const nextFor = (
  { state, drain, dueAt }: Pick<KnownLock, 'state' | 'drain' | 'dueAt'>,
  { job, isPeerDown, plannedAt }: Circumstances,
  now: Instant,
): 'wait' | 'wait-for-person' | 'undo' | 'end-maintenance' | 'return' => {
  if (job?.state === 'queued' || job?.state === 'running') return 'wait';
  if (job?.state === 'frozen') return 'wait-for-person';
  if (state === 'draining') return 'undo';
  const pause = now < dueAt ? LOOK_AGAIN_MS : LOOK_AGAIN_IF_OVERDUE_MS;
  if (plannedAt !== undefined && Math.abs(now - plannedAt) < pause) return 'wait';
  // HA recovers no guest on a node that is in maintenance mode.
  if (isPeerDown && drain?.usesHa) return 'end-maintenance';
  if (state !== 'returning') return 'wait';
  const hasFailed = job?.kind === 'return-node' && job.state !== 'done' && !isFault(job.finding);
  return hasFailed && now - (job.endedAt ?? now) < AFTER_FAILURE_MS ? 'wait-for-person' : 'return';
};
