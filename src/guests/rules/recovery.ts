import { instant, MINUTE_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { ClusterEvent } from '../../votes/rules/events/event.ts';
import { withoutActions, type GuestRecovery } from '../../votes/rules/events/guest-recovery.ts';
import { isAllowedBy } from '../../votes/rules/lock-absence.ts';
import { shouldHaRun, titleOf, isInUse, type Guest, type NodeReport, type Setup } from './evidence/evidence.ts';
import type { Knowledge } from './prediction/loss.ts';
import { actionOf, predict, type Prediction } from './prediction/predict.ts';
import { isRestart, REASONS, type GuestReason } from './prediction/reasons.ts';
import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';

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
const isOrderly = ({ cause }: ClusterEvent): boolean => cause === 'shut_down' || cause === 'corosync_stopped';

/** Each node is believed only about the guests that run on itself. A live migration counts as a start, because it starts a new QEMU. */
const startOf = (guestId: number, reports: readonly NodeReport[]): { node: string; at: Instant } | undefined =>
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
const guestsLeftOn = (event: ClusterEvent, before: Setup, aftermath: Aftermath): Guest[] => {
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

/** A guest under HA that has not run since its node failed. */
export interface DownGuest {
  readonly guestId: number;
  readonly title: string;
  readonly node: string;
  /** Since when HA could have started it. */
  readonly since: Instant;
  readonly hasHaGivenUp?: boolean;
}

/** The start of a guest is known only this exactly. */
const PRECISION_MS = 2 * SECOND_MS;

/** Nothing was predicted of a guest whose outcome was unknown. */
const obstacleIn = ({ outcome, reasons }: Prediction): GuestReason | undefined =>
  isRestart(outcome) || outcome === 'unknown'
    ? undefined
    : reasons.find(({ code }) => REASONS[code].outcome === outcome);

const asDown = (guest: Guest, prediction: Prediction | undefined): GuestRecovery => {
  const reason = prediction && obstacleIn(prediction);
  return {
    id: guest.id,
    type: guest.type,
    name: guest.name,
    isUnderHa: shouldHaRun(guest),
    state: 'down',
    node: null,
    restartedAt: null,
    copyAt: prediction?.copyAt ?? null,
    hasHaGivenUp: false,
    waitsForNode: false,
    reason: reason ? { code: reason.code, why: REASONS[reason.code].why } : null,
    action: prediction ? actionOf({ ...prediction, guest }) : null,
  };
};

/** A reboot lock is granted only for an empty node, which corrects an older reading. What it has stopped, it starts again. */
const guestsLostBy = (event: ClusterEvent, { setup, readAt }: Knowledge, aftermath: Aftermath): Guest[] => {
  const { grantedAt, drain } = aftermath.locks?.find((lock) => isAllowedBy(lock, event)) ?? {};
  const before = grantedAt && readAt < grantedAt ? { ...setup, guests: [] } : setup;
  return guestsLeftOn(event, before, aftermath).filter((guest) => !drain?.stopped.some(({ id }) => id === guest.id));
};

const guestsOn = (event: ClusterEvent, before: Knowledge, aftermath: Aftermath): GuestRecovery[] => {
  const node = event.nodeName ?? '';
  const others = before.nodes.map(({ name }) => name).filter((name) => name !== node);
  // `withMaintenance` adds that mode as it is now.
  const nodes = before.nodes.map((one) => ({ ...one, isInHaMaintenance: false }));
  const expected = predict({ ...before, nodes }, { down: [node], quorate: others }, before.readAt);
  const predictions = new Map(expected.map((prediction) => [prediction.guest.id, prediction]));
  return guestsLostBy(event, before, aftermath).map((guest) => asDown({ ...guest, node }, predictions.get(guest.id)));
};

const asStartedAt = (guest: GuestRecovery, startedAt: Instant, event: ClusterEvent): GuestRecovery =>
  startedAt > event.from + PRECISION_MS
    ? { ...guest, startedAt, state: 'restarted', restartedAt: startedAt }
    : { ...guest, startedAt, state: 'kept_running', restartedAt: null };

const asSeenNow = (guest: GuestRecovery, event: ClusterEvent, reports: readonly NodeReport[]): GuestRecovery => {
  const start = startOf(guest.id, reports);
  return start
    ? asStartedAt({ ...guest, node: start.node, action: null }, start.at, event)
    : { ...guest, state: 'down', node: null };
};

/** A guest that has been seen running may be stopped on purpose afterwards. Only one on a node that is still out can yet be fenced. */
const followed = (guest: GuestRecovery, event: ClusterEvent, reports: readonly NodeReport[]): GuestRecovery => {
  if (guest.state === 'restarted' || (guest.state === 'kept_running' && guest.node !== event.nodeName))
    return guest.startedAt ? asStartedAt(guest, guest.startedAt, event) : guest;
  const next = asSeenNow(guest, event, reports);
  if (guest.state !== 'kept_running' || event.to === null) return next;
  // Since its node is back, it may have been stopped or migrated.
  return next.state === 'down' || (next.node !== guest.node && (next.startedAt ?? 0) > event.to) ? guest : next;
};

const IN_MAINTENANCE = { code: 'node_in_maintenance', why: REASONS.node_in_maintenance.why };

/** That mode may have begun after the last complete reading, and people end it when they hear of the failure. A lock ends its own. */
const withMaintenance = (guest: GuestRecovery, { reports, locks = [] }: Aftermath): GuestRecovery => {
  const hasOwnReason = guest.reason !== null && guest.reason.code !== IN_MAINTENANCE.code;
  if (guest.state !== 'down' || !guest.isUnderHa || hasOwnReason) return guest;
  const ending = locks.find(({ endedAt }) => endedAt === null)?.nodeName;
  const hasNoTarget = reports.every(
    ({ isQuorate, node }) => !isQuorate || (node.isInHaMaintenance && node.name !== ending),
  );
  return { ...guest, reason: hasNoTarget ? IN_MAINTENANCE : null };
};

/** A node starts its guests one after the other, each with its own delay. */
const BOOT_STARTS_MS = 10 * MINUTE_MS;

/** HA thaws a guest only when its own node is active again (`manage` in PVE::HA::Manager). */
const waitsForNode = ({ node, ha, startsAtBoot }: Guest, { nodeName, to }: ClusterEvent, now: Instant): boolean => {
  if (node !== nodeName) return false;
  return ha ? ha.state === 'freeze' : startsAtBoot === true && now - (to ?? now) < BOOT_STARTS_MS;
};

/** What has become of the guests of a node that is or was down. */
export const recoveryOf = (event: ClusterEvent, before: Knowledge, aftermath: Aftermath): GuestRecovery[] => {
  const { at, setup, reports } = aftermath;
  const waiting = new Set(setup.guests.filter((guest) => waitsForNode(guest, event, at)).map(({ id }) => id));
  const failed = new Set(setup.guests.filter(({ ha }) => ha?.state === 'error').map(({ id }) => id));
  return (event.guests ?? guestsOn(event, before, aftermath))
    .map((guest) => withMaintenance(followed(guest, event, reports), aftermath))
    .map((guest) => ({
      ...guest,
      hasHaGivenUp: guest.state === 'down' && failed.has(guest.id),
      waitsForNode: guest.state === 'down' && waiting.has(guest.id),
    }));
};

/** Whoever shuts a node down also means to stop its guests outside HA. One in HA's state `error` did not run before either. */
export const hasLostGuests = (event: ClusterEvent, notNeeded: readonly number[]): boolean =>
  (event.guests ?? []).some(
    ({ id, state, isUnderHa, reason }) =>
      state !== 'kept_running' &&
      !notNeeded.includes(id) &&
      (isUnderHa ? reason?.code !== 'ha_error' : !isOrderly(event)),
  );

const isStopOrUnknown = ({ kind }: ClusterEvent): boolean => kind === 'no_quorum' || kind === 'unchecked';

/**
 * The guests that these events have stopped. Of one that has seen several failures, the last one counts.
 * @param events oldest first
 */
export const recoveriesIn = (events: readonly ClusterEvent[]): GuestRecovery[] => {
  // An event also ends when Umpire loses sight of the cluster, and another may then follow for the same failure.
  const down = events.filter(({ kind, to }) => kind === 'node_down' && to === null).map(({ nodeName }) => nodeName);
  // A guest that had restarted is known to run only while its cluster is.
  const mayHaveStopped = events.some((event) => isStopOrUnknown(event) && event.to === null);
  const stopped = events
    .flatMap(({ guests, nodeName }) => (down.includes(nodeName) ? guests : withoutActions(guests)) ?? [])
    .filter(({ state }) => state !== 'kept_running');
  return [...new Map(stopped.map((guest) => [guest.id, guest])).values()]
    .filter(({ state }) => !mayHaveStopped || state !== 'restarted')
    .toSorted((a, b) => a.id - b.id);
};

/** HA needs about this long to start the guests of a failed node. */
const RECOVERY_MS = 3 * MINUTE_MS;

/** Nothing suggests any more that it will start by itself. */
export const isOverdue = ({ hasHaGivenUp, since }: DownGuest, now: Instant): boolean =>
  hasHaGivenUp === true || now - since > RECOVERY_MS;

/** While HA is paused, another alert says so. If pvestatd hangs, HA's word that a guest has started must do. */
const isLeftDown = (guest: Guest, { setup, reports }: Aftermath): boolean => {
  const isOnRunningNode = reports.some(({ node, isQuorate }) => isQuorate && node.name === guest.node);
  const mayRun = isOnRunningNode && guest.ha?.state === 'started' && guest.isRunning !== false;
  return shouldHaRun(guest) && !setup.isHaDisarmed && guest.ha?.state !== 'freeze' && !mayRun;
};

/** The guests that HA is still asked to run, and has failed to. HA cannot start anything before the cluster has its quorum again. */
export const downGuestsIn = (aftermath: Aftermath): DownGuest[] => {
  const { events, at: now } = aftermath;
  const leftDown = new Set(aftermath.setup.guests.filter((one) => isLeftDown(one, aftermath)).map(({ id }) => id));
  const stops = events.filter(isStopOrUnknown).map(({ to }) => to ?? now);
  const down = events.flatMap(({ guests, nodeName, from, fromLatest, to }) => {
    const since = instant(Math.max(to ?? fromLatest ?? from, ...stops));
    return (guests ?? [])
      .filter(({ id, state }) => state === 'down' && leftDown.has(id))
      .map((guest) => ({
        guestId: guest.id,
        title: titleOf(guest),
        node: nodeName ?? '',
        since,
        hasHaGivenUp: guest.hasHaGivenUp,
      }));
  });
  return [...Map.groupBy(down, ({ guestId }) => guestId).values()].flatMap((own) => own.slice(0, 1));
};
