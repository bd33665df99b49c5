import { DAY_MS, SECOND_MS, type Instant } from '../../../kernel/time.ts';

/** A period of planned work on a cluster, an arbiter or all clusters of a customer. */
export interface MaintenanceWindow {
  readonly from: Instant;
  /** Exclusive. */
  readonly to: Instant;
  /** It excuses nothing that began before this. */
  readonly createdAt: Instant;
  readonly stopsCluster?: boolean;
  /** The only node that it is for, if Umpire has opened it. */
  readonly haNode?: string | null;
  readonly arbiterId?: string | null;
}

/**
 * A window for one node's reboot must not hide that the cluster or its guests have stopped. One for an arbiter never does, even
 * with `stopsCluster`, nor that a node is away: the arbiter's restart stops only a cluster that has another fault (invariant 48).
 */
export const excusing = <Window extends MaintenanceWindow>(
  windows: readonly Window[],
  { isStop, isNodeAway }: Readonly<Record<'isStop' | 'isNodeAway', boolean>>,
): readonly Window[] =>
  windows.filter(({ stopsCluster, arbiterId }) => (arbiterId ? !isStop && !isNodeAway : stopsCluster || !isStop));

/** What a window promises, as `excusing` and `countsFor` decide it. */
export const EFFECTS = {
  ofPart:
    'A new fault raises no alert, unless it lasts beyond the end. Lost quorum, an offline site and guests that stay down still do. So does a fault that began before the announcement.',
  ofArbiter: 'The missing vote raises no alert, unless it lasts beyond the end. A node that fails still does.',
  ofWhole:
    'Even a lost quorum raises no alert, unless it lasts beyond the end. A fault that began before the announcement still does.',
};

const REPEAT_MS = 30 * SECOND_MS;

/**
 * Whether a new window only repeats a stored one, as when two people each announce "30 minutes from now".
 * Later it does not, because the stored one would end too early for the new work.
 */
export const repeats = (asked: MaintenanceWindow, stored: MaintenanceWindow): boolean => {
  const lengthMs = asked.to - asked.from;
  return (
    stored.to - stored.from === lengthMs &&
    Math.abs(asked.from - stored.from) <= Math.min(REPEAT_MS, lengthMs / 6) &&
    stored.from <= asked.createdAt + REPEAT_MS &&
    stored.to > asked.createdAt
  );
};

/** No maintenance takes longer; a longer window would only hide outages. */
export const LONGEST_WINDOW_MS = 30 * DAY_MS;

/**
 * Whether a window can excuse an outage: only if the window was created before the outage began, so that nobody can excuse
 * an outage afterwards. {@link coversAt} compares the times.
 * @param outageFrom since when the vote has been at least this bad
 */
export const countsFor = ({ createdAt }: Pick<MaintenanceWindow, 'createdAt'>, outageFrom: Instant): boolean =>
  createdAt <= outageFrom;

type Subject = Readonly<Record<'customerId' | 'clusterId' | 'arbiterId', string | null>>;

export const isSameSubject = (one: Subject, other: Subject): boolean =>
  one.customerId === other.customerId && one.clusterId === other.clusterId && one.arbiterId === other.arbiterId;

/** A cluster's windows are its own, those of its customer as a whole, and those of its arbiter. */
export const appliesTo = (window: Subject, { customerId, clusterId, arbiterId }: Subject): boolean => {
  if (window.arbiterId !== null) return window.arbiterId === arbiterId;
  return window.clusterId === null ? window.customerId === customerId : window.clusterId === clusterId;
};

/** Whether the window is open at this moment. */
export const coversAt = ({ from, to }: Pick<MaintenanceWindow, 'from' | 'to'>, at: Instant): boolean =>
  from <= at && at < to;

export const WINDOW_STATES = ['planned', 'open', 'over'] as const;

export const stateOfWindow = (window: MaintenanceWindow, now: Instant): (typeof WINDOW_STATES)[number] => {
  if (coversAt(window, now)) return 'open';
  return now < window.to ? 'planned' : 'over';
};

/**
 * How much of the period the windows cover, in milliseconds. Overlapping windows count once.
 * @param to exclusive
 */
export const coveredMs = (
  windows: readonly Pick<MaintenanceWindow, 'from' | 'to'>[],
  from: Instant,
  to: Instant,
): number => {
  let total = 0;
  let countedUntil: number = from;
  for (const window of windows.toSorted((a, b) => a.from - b.from)) {
    const end = Math.min(window.to, to);
    total += Math.max(0, end - Math.max(window.from, countedUntil));
    countedUntil = Math.max(countedUntil, end);
  }
  return total;
};
