import { instant, MINUTE_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { ClusterEvent } from '../../votes/rules/events/event.ts';
import { withoutActions, type GuestRecovery } from '../../votes/rules/events/guest-recovery.ts';
import { isInUse, shouldHaRun, titleOf, type Guest, type NodeReport, type Setup } from './evidence/evidence.ts';
import type { Knowledge } from './prediction/loss.ts';
import { actionOf, predict, type Prediction } from './prediction/predict.ts';
import { isRestart, REASONS, type GuestReason } from './prediction/reasons.ts';

/** A guest under HA that has not run since its node failed. */
export interface DownGuest {
  readonly guestId: number;
  readonly title: string;
  readonly node: string;
  /** Since when HA could have started it. */
  readonly since: Instant;
  readonly hasHaGivenUp?: boolean;
}

/** What the nodes that answer say after a failure. */
export interface Aftermath {
  /** That of a node with quorum. */
  readonly setup: Setup;
  readonly reports: readonly NodeReport[];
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
    reason: reason ? { code: reason.code, why: REASONS[reason.code].why } : null,
    action: prediction ? actionOf({ ...prediction, guest }) : null,
  };
};

/** What was known before the failure may be minutes old. The present set-up adds the guests that have come to the node since. */
const guestsOn = (node: string, before: Knowledge, now: Setup): GuestRecovery[] => {
  const others = before.nodes.map(({ name }) => name).filter((name) => name !== node);
  const expected = predict(before, { down: [node], quorate: others }, before.readAt);
  const predictions = new Map(expected.map((prediction) => [prediction.guest.id, prediction]));
  const known = before.setup.guests.filter((guest) => guest.node === node && isInUse(guest));
  const late = now.guests.filter((guest) => guest.node === node && (guest.isRunning || shouldHaRun(guest)));
  const locked = new Set(now.guests.filter(({ isLocked }) => isLocked).map(({ id }) => id));
  return [...new Map([...known, ...late].map((guest) => [guest.id, guest])).values()]
    .toSorted((a, b) => a.id - b.id)
    .map((guest) => asDown({ ...guest, isLocked: locked.has(guest.id) }, predictions.get(guest.id)));
};

const asStartedAt = (guest: GuestRecovery, startedAt: Instant, event: ClusterEvent): GuestRecovery =>
  startedAt > event.from + PRECISION_MS
    ? { ...guest, startedAt, state: 'restarted', restartedAt: startedAt }
    : { ...guest, startedAt, state: 'kept_running', restartedAt: null };

/** Each node is believed only about the guests that run on itself. */
const asSeenNow = (guest: GuestRecovery, event: ClusterEvent, reports: readonly NodeReport[]): GuestRecovery => {
  const starts = reports.flatMap(({ node, startedAt }) => {
    const at = startedAt.get(guest.id);
    return at === undefined ? [] : [{ node: node.name, at }];
  });
  const [start] = starts.toSorted((a, b) => b.at - a.at);
  return start
    ? asStartedAt({ ...guest, node: start.node, action: null }, start.at, event)
    : { ...guest, state: 'down', node: null };
};

/** A guest that has been seen running may be stopped on purpose afterwards. Only one on a node that is still out can yet be fenced. */
const followed = (guest: GuestRecovery, event: ClusterEvent, reports: readonly NodeReport[]): GuestRecovery => {
  if (guest.state === 'restarted' || (guest.state === 'kept_running' && guest.node !== event.nodeName))
    return guest.startedAt ? asStartedAt(guest, guest.startedAt, event) : guest;
  const next = asSeenNow(guest, event, reports);
  return guest.state === 'kept_running' && next.state === 'down' && event.to !== null ? guest : next;
};

/** What has become of the guests of a node that is or was down. */
export const recoveryOf = (event: ClusterEvent, before: Knowledge, { setup, reports }: Aftermath): GuestRecovery[] => {
  const failed = new Set(setup.guests.filter(({ ha }) => ha?.state === 'error').map(({ id }) => id));
  return (event.guests ?? guestsOn(event.nodeName ?? '', before, setup))
    .map((guest) => followed(guest, event, reports))
    .map((guest) => ({ ...guest, hasHaGivenUp: guest.state === 'down' && failed.has(guest.id) }));
};

/**
 * The guests that these events have stopped. Of one that has seen several failures, the last one counts.
 * @param events oldest first
 */
export const recoveriesIn = (events: readonly ClusterEvent[]): GuestRecovery[] => {
  // An event also ends when Umpire loses sight of the cluster, and another may then follow for the same failure.
  const down = events.filter(({ kind, to }) => kind === 'node_down' && to === null).map(({ nodeName }) => nodeName);
  const stopped = events
    .flatMap(({ guests, nodeName }) => (down.includes(nodeName) ? guests : withoutActions(guests)) ?? [])
    .filter(({ state }) => state !== 'kept_running');
  return [...new Map(stopped.map((guest) => [guest.id, guest])).values()].toSorted((a, b) => a.id - b.id);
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

/**
 * The guests that HA is still asked to run, and has failed to.
 * @param events oldest first, with those of other kinds: HA cannot start anything before the cluster has its quorum again
 */
export const downGuestsIn = (events: readonly ClusterEvent[], aftermath: Aftermath, now: Instant): DownGuest[] => {
  const leftDown = new Set(aftermath.setup.guests.filter((one) => isLeftDown(one, aftermath)).map(({ id }) => id));
  const stops = events.filter(({ kind }) => kind === 'no_quorum' || kind === 'unchecked').map(({ to }) => to ?? now);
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
