import type { MaintenanceWindow } from '../../inventory/maintenance/rules/window.ts';
import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import type { Finding } from '../../kernel/finding.ts';
import { HOUR_MS, instant, MINUTE_MS, plus, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { Evidence } from './evidence.ts';
import { isQuorate } from './ha-rules.ts';
import { isCompleted } from './lock-absence.ts';
import { hasProbablyStopped } from './split-brain.ts';
import { isMissingView } from './view-rules.ts';
import type { VoteFindingCode } from './vote-finding.ts';
import type { State } from './vote-state.ts';

/* A node that has the reboot lock, or is in HA's maintenance mode, gets an ordinary maintenance window, for as long as nothing else is wrong with its cluster. */

/** People forget to end that mode. */
export const LONGEST_HA_WINDOW_MS = 4 * HOUR_MS;
/** Every host is read again within this time. */
const SETTLES_WITHIN_MS = 2 * MINUTE_MS;
/** A node may have left this long before a reading shows it. */
const NOTICED_WITHIN_MS = 30 * SECOND_MS;

/** They are about the whole cluster, but one absent node explains them. */
const CONSEQUENCES: readonly string[] = [
  'one_failure_from_loss',
  'memberships_differ',
  'ring_ids_differ',
] satisfies VoteFindingCode[];

/** A healthy peer shows these while the membership changes, or after one failed reading. */
const PASSING: readonly string[] = [
  'client_undecided',
  'vote_not_cast',
  'views_disagree',
  'quorum_in_transition',
  'quorum_unproven',
  'no_fresh_node_view',
] satisfies VoteFindingCode[];

interface Vote {
  readonly state: State;
  readonly findings: readonly Finding[];
}

/** How the cluster is, apart from one node. */
export type Rest = 'well' | 'unsettled' | 'faulty';

/** @param subject that of the findings about the node */
export const restOf = (vote: Vote, subject: string): Rest => {
  if (vote.state === 'lost' || hasProbablyStopped(vote)) return 'faulty';
  const others = vote.findings.filter(
    (one) => one.severity !== 'info' && one.subject !== subject && !CONSEQUENCES.includes(one.code),
  );
  if (others.length === 0) return 'well';
  return others.every((one) => isMissingView(one) || PASSING.includes(one.code)) ? 'unsettled' : 'faulty';
};

/**
 * Only its peers are asked, because the node has no status of HA, or an old one, while it reboots.
 * @returns null if none of them can tell
 */
export const isInHaMaintenance = ({ nodes }: Evidence, name: string): boolean | null => {
  const peers = nodes.filter((node) => node.name !== name && isQuorate(node) && !node.isPveClusterStopped);
  return peers.length === 0 ? null : peers.some(({ haMaintenance = [] }) => haMaintenance.includes(name));
};

const endOf = (rest: Rest, latest: Instant, now: Instant): Instant =>
  rest === 'well' ? latest : instant(Math.min(latest, now + SETTLES_WITHIN_MS));

/**
 * HA takes the request only for a node that is online, so it came before the node left, even if Umpire reads it afterwards.
 * @param before the stored state; undefined if Umpire has not watched until now
 */
export const announcedSince = (
  before: (Vote & { readonly since: Instant }) | undefined,
  subject: string,
  now: Instant,
): Instant => {
  if (!before || restOf(before, subject) === 'faulty' || before.since > now) return now;
  if (before.state === 'ok') return instant(Math.max(before.since, now - NOTICED_WITHIN_MS));
  return instant(Math.max(before.since, now - SETTLES_WITHIN_MS) - NOTICED_WITHIN_MS);
};

/** The window for a request that is new; null while something else is wrong. */
export const firstWindow = (rest: Rest, since: Instant, now: Instant): MaintenanceWindow | null =>
  rest === 'faulty' ? null : { from: since, createdAt: since, to: endOf(rest, plus(since, LONGEST_HA_WINDOW_MS), now) };

export interface Observed {
  readonly isRequested: boolean | null;
  readonly rest: Rest;
  readonly unwatchedSince?: Instant | undefined;
  /** The latest end, if a lock sets it. */
  readonly until?: Instant;
}

/**
 * What counts for the window of a lock. Its job may see that the node is back before the vote state does, so the window outlasts the release
 * until that is ok. A broken lock excuses nothing any more, and neither does the maintenance mode that it has left behind.
 */
export const underLock = (
  observed: Observed,
  lock: KnownLock,
  { to, state, now }: { readonly to: Instant; readonly state: State | undefined; readonly now: Instant },
): Observed => {
  if (lock.endedAt === null) return { ...observed, isRequested: true, until: lock.dueAt };
  if (!isCompleted(lock)) return { ...observed, until: instant(Math.min(to, now)) };
  const until = instant(Math.min(to, lock.endedAt + SETTLES_WITHIN_MS));
  return { ...observed, isRequested: state !== 'ok' && now < until, until };
};

/**
 * Where the newest window of a request ends now, and the one that continues it after a break. That keeps `createdAt`, so that it counts
 * for a node that is still away, and has no four hours of its own. Time in which nobody watched is left out: a second fault may hide there.
 */
export const followWindow = (
  { from, to, createdAt }: MaintenanceWindow,
  { isRequested, rest, unwatchedSince, until = plus(createdAt, LONGEST_HA_WINDOW_MS) }: Observed,
  now: Instant,
): { readonly to: Instant; readonly next?: MaintenanceWindow } => {
  const ended = instant(Math.min(to, Math.max(from, unwatchedSince ?? now)));
  const latest = rest === 'well' ? until : instant(Math.min(to, until));
  if (isRequested === false || rest === 'faulty' || latest <= now) return { to: ended };
  const end = endOf(rest, latest, now);
  const isUnbroken = now < to && unwatchedSince === undefined;
  return isUnbroken ? { to: end } : { to: ended, next: { from: now, to: end, createdAt } };
};
