import { causeIs, isAboutQuorum, isAboutSite, type Assessment, type Cause } from '../../diagnosis/rules/cause.ts';
import { instant, MINUTE_MS, type Instant, type Period } from '../../kernel/time.ts';
import type { ClusterEvent } from '../../votes/rules/events/event.ts';
import { overlap, spanOf } from '../../votes/rules/events/spans.ts';
import { causeSinceOf } from './cause-start.ts';
import { STABLE_MS } from './grace-period.ts';
import { causesOf, nodeOf, periodOf, type Related } from './outages.ts';

const ABSENT_NODE: readonly Cause['code'][] = ['node_down', 'node_shut_down', 'link_cut', 'corosync_stopped'];

/** Umpire sees a missing vote this late at most. One that was missing for much longer had another cause too. */
const LATEST_MS = 3 * MINUTE_MS;

/** Whether the event is the fault that an incident shows. */
const isShownBy = (assessment: Assessment, event: ClusterEvent): boolean => {
  const [first] = assessment.causes;
  if (isAboutQuorum(assessment)) return event.kind === 'no_quorum' && assessment.meaning.endsWith('stopped');
  if (first?.code === 'site_dark') return event.kind !== 'node_down';
  if (first && ABSENT_NODE.includes(first.code)) return first.culprits.includes(nodeOf(event) ?? '');
  return event.kind === 'no_vote' && (first?.code === 'device_stopped' || causeIs(first?.code, 'unconnected'));
};

const seenPeriodOf = (incident: Related, now: Instant): Period => ({
  from: causeSinceOf(incident),
  to: incident.clearedAt ?? now,
});

const outlasts = ({ kind, from, to }: ClusterEvent, seen: Period, now: Instant): boolean =>
  kind === 'no_vote' && (seen.from - from > LATEST_MS || (to ?? now) - seen.to > LATEST_MS);

/** Gives an incident the times that the nodes have logged. If a start is uncertain, it stays within its bounds. */
export const dated = <T extends Related>(incident: T, events: readonly ClusterEvent[], now: Instant): T => {
  const { assessment, clearedAt } = incident;
  const seen = seenPeriodOf(incident, now);
  const own = events.filter(
    (one) => overlap(spanOf(one), seen) && isShownBy(assessment, one) && !outlasts(one, seen, now),
  );
  if (!own.some(({ source }) => source === 'journal')) return incident;
  const { from, to } = periodOf(
    own.map((one) => ({
      from: instant(Math.max(one.from, Math.min(seen.from, one.fromLatest ?? one.from))),
      to: one.to ?? seen.to,
    })),
  );
  const since = seen.from === incident.since ? from : instant(Math.min(incident.since, from));
  return { ...incident, since, assessment: { ...assessment, since: from }, clearedAt: clearedAt && to };
};

const hasKeptRunning = (events: readonly ClusterEvent[]): boolean =>
  events.some(({ source }) => source === 'journal') &&
  !events.some(({ kind }) => kind === 'no_quorum' || kind === 'unchecked');

/** A node that is back has crashed when the site went dark, and the others have been away since then. */
const powerFailureIn = (
  incident: Related,
  events: readonly ClusterEvent[],
  remaining: Assessment | undefined,
): Cause | null => {
  const [dark] = incident.assessment.causes;
  const lastDown = remaining?.causes.find(({ code }) => code === 'node_down')?.culprits ?? [];
  const back = events.flatMap((event) => {
    const wasOff = event.cause === 'crashed' && event.to !== null && event.from <= causeSinceOf(incident) + STABLE_MS;
    return (wasOff && nodeOf(event)) || [];
  });
  // A node that has come back since the last reading is no longer down.
  const down = lastDown.filter((name) => !back.includes(name));
  if (dark?.code !== 'site_dark' || down.length === 0 || back.length === 0) return null;
  return { ...dark, code: 'power_failed', culprits: down, detail: [...new Set(back)].join(', ') };
};

/**
 * Adds to the incident of a site what happened while Umpire could not see it.
 * @param byCluster the events of each of its clusters
 * @param remaining what is still wrong there
 */
export const explained = <T extends Related>(
  incident: T,
  byCluster: readonly (readonly ClusterEvent[])[],
  remaining?: Assessment,
): T => {
  const { key, assessment, outages } = incident;
  if (!isAboutSite(incident)) return incident;
  const past = (outages ?? []).flatMap((outage) => causesOf(outage, key, byCluster.length > 1));
  const power = byCluster.length === 1 ? powerFailureIn(incident, byCluster.flat(), remaining) : null;
  const withAssessment = (change: Partial<Assessment>): T => ({
    ...incident,
    assessment: { ...assessment, ...change },
  });
  if (power) return withAssessment({ causes: [power, ...past.filter(({ code }) => code === 'had_no_quorum')] });
  if (past.length > 0) return withAssessment({ causes: [...assessment.causes, ...past], meaning: 'is_over' });
  const during = byCluster.map((events) => events.filter((event) => spanOf(event).to > incident.since));
  const isHarmless = assessment.meaning === 'unknown' && during.length > 0 && during.every(hasKeptRunning);
  return isHarmless ? withAssessment({ meaning: 'kept_running' }) : incident;
};
