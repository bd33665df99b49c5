import type { RuleInForce } from '../../alerts/rules/settings.ts';
import { KEYS, causeIs, type Cause } from '../../diagnosis/rules/cause.ts';
import { countsFor, coveredMs, excusing, type MaintenanceWindow } from '../../inventory/maintenance/rules/window.ts';
import { instant, SECOND_MS, MINUTE_MS, plus, type Instant, type Period } from '../../kernel/time.ts';
import { SKEW_MS } from '../../votes/rules/cadence.ts';
import type { ClusterEvent } from '../../votes/rules/events/event.ts';
import { overlap, type Span } from '../../votes/rules/events/spans.ts';
import type { Reviewed } from './incident-state.ts';

/** A loss of quorum or a crash that is over. */
export interface PastEvent extends Pick<ClusterEvent, 'id' | 'from' | 'fromLatest'> {
  readonly to: Instant;
  /** The name of the node that crashed; null if the cluster had no quorum. */
  readonly node: string | null;
}

/** Events of one cluster that overlap, and so are reported together. */
export interface Outage {
  readonly clusterId: string;
  readonly clusterName: string;
  /** Oldest first. */
  readonly events: readonly [PastEvent, ...PastEvent[]];
}

/** Whether the incident is nothing but the report of an outage. */
export const isAboutOutage = ({ key }: { readonly key: string }): boolean => key.startsWith(KEYS.outage(''));

export const nodeOf = ({ nodeName, address }: ClusterEvent): string | null => nodeName ?? address;

/** A loss of quorum that a check has seen has had its alert. The same goes for all events from before the journals were read. */
export const pastEventsIn = (events: readonly ClusterEvent[]): PastEvent[] =>
  events.flatMap((event) => {
    const { id, kind, cause, source, from, fromLatest, to } = event;
    const counts = kind === 'no_quorum' ? source === 'journal' : cause === 'crashed';
    return counts && to !== null ? { id, from, fromLatest, to, node: nodeOf(event) } : [];
  });

/** It ends where Umpire has lost sight of the cluster, or has found it stopped. It may then still last. */
export const hasUnseenEnd = ({ to }: PastEvent, around: readonly ClusterEvent[], toldUntil: number): boolean =>
  to === toldUntil ||
  around.some(
    ({ kind, source, from }) =>
      kind !== 'no_vote' && kind !== 'node_down' && source === 'check' && Math.abs(from - to) <= SECOND_MS,
  );

/** @param events oldest first */
export const groupOverlapping = (events: readonly PastEvent[]): Outage['events'][] => {
  const groups: [PastEvent, ...PastEvent[]][] = [];
  for (const event of events) {
    const last = groups.at(-1);
    if (last?.some((other) => overlap(other, event))) last.push(event);
    else groups.push([event]);
  }
  return groups;
};

export const periodOf = (events: readonly Period[]): Period => ({
  from: instant(Math.min(...events.map(({ from }) => from))),
  to: instant(Math.max(...events.map(({ to }) => to))),
});

/** By when the first of them had certainly begun; null if that is the same second as their earliest start. */
export const latestStartOf = (outages: readonly Outage[]): Instant | null => {
  const events = outages.flatMap((outage) => outage.events);
  const latest = Math.min(...events.map(({ from, fromLatest }) => fromLatest ?? from));
  return latest - periodOf(events).from < SECOND_MS ? null : instant(latest);
};

/** The loss of quorum comes first. @param namesCluster for an incident that has several */
export const causesOf = ({ clusterName, events }: Outage, key: string, namesCluster = false): Cause[] =>
  events
    .toSorted((a, b) => Number(a.node !== null) - Number(b.node !== null))
    .map(({ node, from, fromLatest, to }) => ({
      code: node === null ? 'had_no_quorum' : 'node_had_crashed',
      key,
      culprits: node === null ? [] : [node],
      subject: clusterName,
      isAboutArbiter: false,
      action: null,
      detail: namesCluster ? clusterName : '',
      lasted: { shortestMs: to - (fromLatest ?? from), longestMs: to - from },
    }));

/** An incident of the cluster or of its site. */
export interface Related extends Reviewed {
  readonly key: string;
  readonly resolvedAt: Instant | null;
  readonly outages?: readonly Outage[] | null | undefined;
}

/** Umpire may see a fault only when it has just ended. */
const LATE_MS = 15 * SECOND_MS;

/** A shorter crash ends within the default grace period, so an incident that lasts longer is about another fault of its node. */
const SHORTEST_TOLD_MS = 25 * SECOND_MS;

export const coincides = ({ since, clearedAt, resolvedAt }: Related, period: Span): boolean =>
  overlap({ from: plus(since, -LATE_MS), to: clearedAt ?? resolvedAt ?? Infinity }, period);

const TWO_VOTES = ['runs_twice', 'ran_twice', 'may_run_twice'];

type Bounded = Span & Pick<PastEvent, 'fromLatest'>;

/** Its `since` may be from an earlier stop that was too brief for an alert. A start that is not known may lie after its end. */
const toldOfStop = (incident: Related, clusterId: string, { from, fromLatest, to }: Bounded): boolean =>
  incident.key === KEYS.quorum(clusterId) &&
  incident.notified !== null &&
  !TWO_VOTES.includes(incident.notified.assessment.meaning) &&
  coincides({ ...incident, since: incident.openedAt }, { from: fromLatest ?? from, to });

const toldOf = (incident: Related, clusterId: string, event: PastEvent): boolean => {
  const told = incident.notified?.assessment;
  if (!told || !coincides(incident, event)) return false;
  if (toldOfStop(incident, clusterId, event)) return true;
  if (event.to - event.from < SHORTEST_TOLD_MS && (incident.clearedAt ?? Infinity) > event.to + LATE_MS) return false;
  const isAboutNodes = [KEYS.quorum(clusterId), KEYS.cluster(clusterId)].includes(incident.key);
  const away = told.causes.filter(({ code }) => causeIs(code, 'hostAway'));
  const named = away.find(({ culprits }) => culprits.includes(event.node ?? ''));
  // An update may have replaced the message that named it.
  const hasOutlastedOpening = event.from <= incident.openedAt && incident.openedAt + 2 * MINUTE_MS < event.to;
  const namesOnlyOthers = !named && away.some(({ culprits }) => culprits.length > 0);
  const since = told.since ?? incident.since;
  const isNamed = named !== undefined && named.code !== 'node_shut_down' && coincides({ ...incident, since }, event);
  return isAboutNodes && event.node !== null && (isNamed || (hasOutlastedOpening && !namesOnlyOthers));
};

/**
 * The events of which nobody was told, while they lasted or afterwards. A node that returns later than the others belongs to what was
 * reported already. A loss of quorum is news even during a crash that was, but not a crash during a loss of quorum that was.
 * @param stops the times without quorum, also one that lasts
 */
export const unreported = (
  events: readonly PastEvent[],
  clusterId: string,
  related: readonly Related[],
  stops: readonly Bounded[],
): PastEvent[] => {
  const toldStops = stops.filter((stop) => related.some((one) => toldOfStop(one, clusterId, stop)));
  const reported = related
    .flatMap(({ outages }) => outages ?? [])
    .flatMap((outage) => (outage.clusterId === clusterId ? outage.events : []));
  const covers = (known: PastEvent, event: PastEvent): boolean =>
    known.id === event.id || (overlap(known, event) && (known.node === null || event.node !== null));
  return events.filter(
    (event) =>
      !reported.some((known) => covers(known, event)) &&
      !toldStops.some((stop) => overlap(stop, event) && (event.node === null || event.to > stop.from + SKEW_MS)) &&
      !related.some((one) => toldOf(one, clusterId, event)),
  );
};

export const isInMaintenance = (
  { from, fromLatest, to, node }: PastEvent,
  windows: readonly MaintenanceWindow[],
): boolean => {
  const start = fromLatest ?? from;
  const announced = excusing(windows, { isStop: node === null, isNodeAway: true }).filter((window) =>
    countsFor(window, start),
  );
  return announced.length > 0 && coveredMs(announced, start, to) >= to - start;
};

/** Whether the rule that would have reported it while it lasted is set so that it would not have. */
export const isSilenced = (event: PastEvent, rules: readonly RuleInForce[], nodeCount: number): boolean => {
  const ofCrash = nodeCount > 2 ? 'vote_at_risk' : 'next_failure_fatal';
  const names = ['past_outage', event.node === null ? 'vote_lost' : ofCrash];
  return rules
    .filter(({ name }) => names.includes(name))
    .some(
      ({ enabled, source, afterSeconds }) =>
        !enabled || (source !== 'default' && event.to - event.from < afterSeconds * SECOND_MS),
    );
};

/** Whether an incident that has sent no message shows nothing but this outage, as far as Umpire could see it. */
export const showsOnly = (incident: Related, events: readonly PastEvent[], period: Period): boolean => {
  const hasStopped = events.some(({ node }) => node === null);
  const culprits = incident.assessment.causes.flatMap((cause) => cause.culprits);
  const isExplained = hasStopped || culprits.every((name) => events.some(({ node }) => node === name));
  return incident.notified === null && isExplained && incident.since > period.from - MINUTE_MS;
};
