import type { Assessment } from '../../../diagnosis/rules/cause.ts';
import { MINUTE_MS, SECOND_MS, type Instant } from '../../../kernel/time.ts';
import { ownKeyOf, type Member } from './alert-cause.ts';

/** A device gives up a dead arbiter after 8 s at the earliest, but Umpire may need 10 s, and a few more to record it for a large fleet. */
const ARBITER_CHECK_MS = 8 * SECOND_MS;
/** By then, most nodes of a large fleet have timed out. */
const NODE_CHECKS_MS = MINUTE_MS;

/** While a node fails or a device reconnects, their tools give no answer for up to the device's `sync_timeout`. */
const SYNC_MS = 30 * SECOND_MS;

export interface Outlook {
  /** Of the alert's cluster or arbiter. */
  readonly assessment: Assessment | undefined;
  /** No cluster is known and some are silent, but too few to blame Umpire's own network. */
  readonly isFallingSilent: boolean;
  readonly now: Instant;
}

/** A device says that it has lost the arbiter, whose last reading still lists it. */
const contradictsArbiter = ({ findings }: Member): boolean =>
  ['device_not_connected', 'views_disagree'].every((wanted) => findings.some(({ code }) => code === wanted));

/** Whether a new alert waits for its incident, because the checks that are under way may show another cause. */
export const isTooEarly = (alert: Member, { assessment, isFallingSilent, now }: Outlook): boolean => {
  if (alert.incidentId !== null || ownKeyOf(alert) !== null) return false;
  const ageMs = now - alert.openedAt;
  if (alert.rule === 'arbiter_unreachable') return isFallingSilent && ageMs < NODE_CHECKS_MS;
  const cause = assessment?.causes[0]?.code;
  // Neither can cost a vote, so what has is still to be seen.
  if (cause === 'node_unreachable' || cause === 'node_unreadable') return now - alert.since < SYNC_MS;
  return (
    (cause === 'port_blocked' || cause === 'views_differ') && contradictsArbiter(alert) && ageMs < ARBITER_CHECK_MS
  );
};
