import type { RuleInForce } from '../../alerts/rules/settings.ts';
import { causeIs, KEYS } from '../../diagnosis/rules/cause.ts';
import { countsFor, coveredMs, excusing, type MaintenanceWindow } from '../../inventory/maintenance/rules/window.ts';
import { MINUTE_MS, plus, SECOND_MS, type Instant, type Period } from '../../kernel/time.ts';
import { SKEW_MS } from '../../votes/rules/cadence.ts';
import { overlap, type Span } from '../../votes/rules/events/spans.ts';
import type { Outage, PastEvent } from './outages.ts';
import type { Reviewed } from './incident-state.ts';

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
  stops: readonly Bounded[] = [],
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
