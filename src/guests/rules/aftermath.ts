import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import { MINUTE_MS, type Instant } from '../../kernel/time.ts';
import type { ClusterEvent } from '../../votes/rules/events/event.ts';
import { isInUse, shouldHaRun, type Guest, type NodeReport, type Setup } from './evidence/evidence.ts';

/** What the nodes that answer say after a failure. */
export interface Aftermath {
  readonly at: Instant;
  /** That of a node with quorum. */
  readonly setup: Setup;
  readonly reports: readonly NodeReport[];
  /** The nodes for which somebody has requested HA's maintenance mode. */
  readonly drained: readonly string[];
  /** The reboot locks that were held during the events. */
  readonly locks?: readonly KnownLock[] | undefined;
  /** Those of all kinds, oldest first. */
  readonly events: readonly ClusterEvent[];
}

/** HA takes no guest from a node that has been away for less (`$fence_delay` in PVE::HA::NodeStatus). */
const FENCE_DELAY_MS = MINUTE_MS;

/** Somebody has stopped the node or its corosync, and has probably dealt with its guests first. */
export const isOrderly = ({ cause }: ClusterEvent): boolean => cause === 'shut_down' || cause === 'corosync_stopped';

/** Each node is believed only about the guests that run on itself. A live migration counts as a start, because it starts a new QEMU. */
export const startOf = (guestId: number, reports: readonly NodeReport[]): { node: string; at: Instant } | undefined =>
  reports
    .flatMap(({ node, startedAt }) => {
      const at = startedAt.get(guestId);
      return at === undefined ? [] : [{ node: node.name, at }];
    })
    .toSorted((a, b) => b.at - a.at)[0];

/**
 * The guests that were in use on a node when it left. `before` may be minutes old, so it only names candidates. The present set-up
 * decides, because no guest migrates from or to a node while that is away.
 */
export const guestsLeftOn = (event: ClusterEvent, before: Setup, aftermath: Aftermath): Guest[] => {
  const { at, setup, reports, drained, events } = aftermath;
  const { nodeName, from, to, cause } = event;
  const own = reports.find(({ node }) => node.name === nodeName);
  const awayUntil = to ?? (own?.isQuorate ? from : Infinity);
  const isAway = awayUntil === Infinity;
  const hadClusterStopped = events.some(
    (other) => other.kind === 'no_quorum' && other.from < awayUntil && (other.to ?? at) > from,
  );
  // A shutdown stops the guests before the node leaves, so their last status does not show who has stopped them.
  const mayShutdownHaveStopped = cause === 'shut_down' && !own && !drained.includes(nodeName ?? '');
  const known = new Set(before.guests.filter((one) => one.node === nodeName && isInUse(one)).map(({ id }) => id));

  const wasLeft = (guest: Guest): boolean => {
    const isPresumed = hadClusterStopped || (known.has(guest.id) && !isOrderly(event));
    const start = startOf(guest.id, reports);
    if (start) return start.at <= awayUntil || isPresumed;
    if (!guest.ha) {
      const hasRun = isAway ? guest.isRunning !== false || mayShutdownHaveStopped : isPresumed;
      return guest.node === nodeName && hasRun;
    }
    if (!shouldHaRun(guest)) return false;
    if (guest.isRunning === false || guest.ha.state === 'error') return true;
    return isPresumed || (isAway && (guest.node === nodeName || at - from >= FENCE_DELAY_MS));
  };
  return setup.guests
    .filter((guest) => known.has(guest.id) || (guest.node === nodeName && (guest.isRunning || shouldHaRun(guest))))
    .filter(wasLeft);
};
