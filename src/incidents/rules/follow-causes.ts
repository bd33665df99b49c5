import { ruleIs } from '../../alerts/rules/rule.ts';
import {
  causeIs,
  CAUSES,
  isAboutNodes,
  isAboutQuorum,
  isAboutSite,
  KEYS,
  narrowTo,
  type Assessment,
  type Cause,
} from '../../diagnosis/rules/cause.ts';
import { instant, plus, type Instant } from '../../kernel/time.ts';
import { SKEW_MS } from '../../votes/rules/cadence.ts';
import { assessAlert, isQuorumRule, ownKeyOf, subjectOfAlert, type MemberAlert } from './alert-cause.ts';
import type { Facts, Watched } from './facts.ts';
import { namesHost, timersFor, topicOf } from './grace-period.ts';
import { viewOf } from './hidden-causes.ts';
import type { IncidentState } from './incident-state.ts';
import { isShown, lasts, SETTLING_MS, type Sighting, type Timer } from './sighting.ts';
import { isTooEarly } from './too-early.ts';

/** The key that an alert has whatever else is wrong. A host that is away explains a failed job, and a clone its client. */
export const keyOfAlert = (alert: MemberAlert, assessment: Assessment | undefined, { open }: Facts): string | null => {
  const [key, causes] = [ownKeyOf(alert), assessment?.causes ?? []];
  if (alert.rule === 'imposter') return causes.find(({ code }) => code === 'unknown_client')?.key ?? key;
  const isExplained = ruleIs(alert.rule, 'failedWork') && causeIs(causes[0]?.code, 'hostAway') && !open.has(key ?? '');
  return isExplained ? null : key;
};

/** Two votes belong only to the incident about the quorum, which names all faults of its cluster. */
const causesByKey = (assessment: Assessment): Map<string, Assessment> => {
  const causes = assessment.causes.filter(({ code }) => CAUSES[code].gracePeriod !== 'superseded');
  const shown = new Map(causes.map(({ key }) => [key, narrowTo(key, { ...assessment, causes }) ?? assessment]));
  return isAboutQuorum(assessment) ? shown.set(assessment.key, assessment) : shown;
};

export const hasQuorumAlert = ({ alerts }: Watched, isLasting = false): boolean =>
  alerts.some(({ rule, clearedAt }) => isQuorumRule(rule) && (!isLasting || clearedAt === null));

/** Nodes that answer as other nodes show neither that a lost quorum is back, nor that its cause lasts. */
const assessmentOf = (watched: Watched, { assessments }: Facts): Assessment | undefined => {
  const assessment = assessments.get(watched.id);
  const replacesLoss = assessment?.meaning === 'not_as_recorded' && hasQuorumAlert(watched, true);
  return replacesLoss ? { ...assessment, key: KEYS.quorum(watched.id) } : assessment;
};

/** By their keys: the causes in its assessment, and the alerts that are causes by themselves or that nothing explains. */
const shownBy = (watched: Watched, facts: Facts): Map<string, Assessment> => {
  const assessment = assessmentOf(watched, facts);
  const shown = assessment ? causesByKey(assessment) : new Map<string, Assessment>();
  // What one cluster has left of its quorum is not true of the arbiter's other clusters.
  const [arbiterKey, arbiter] = [KEYS.arbiter(watched.arbiterId ?? ''), facts.assessments.get(watched.arbiterId ?? '')];
  const shared = shown.get(arbiterKey);
  if (shared && arbiter) shown.set(arbiterKey, { ...shared, meaning: arbiter.meaning });
  const fallback = watched.clusterId === null ? KEYS.arbiter(watched.id) : KEYS.cluster(watched.id);
  for (const alert of watched.alerts) {
    const isNew = alert.incidentId === null;
    const isUnexplained =
      isNew && !assessment && alert.clearedAt === null && !isTooEarly(alert, { ...facts, assessment });
    const key = keyOfAlert(alert, assessment, facts) ?? (isUnexplained ? fallback : null);
    const subject = subjectOfAlert(alert, facts.subjects);
    // An alert about the quorum is not cleared while a report is missing. Stopping one side comes before checking its guests.
    const isOutdated = isAboutQuorum({ key: key ?? '' }) && hasQuorumAlert(watched, true);
    const isCause = isNew || (alert.clearedAt === null && !isOutdated);
    if (key !== null && subject && isCause && !shown.has(key)) shown.set(key, assessAlert(alert, subject, key));
  }
  return shown;
};

/** The delay of an alert's rule is part of the grace period. */
const startOf = (key: string, watched: Watched, facts: Facts): Instant => {
  const assessment = facts.assessments.get(watched.id);
  const mainKey = watched.sightings.length === 0 ? (assessment?.causes[0]?.key ?? key) : null;
  const isFirst = (alert: MemberAlert): boolean =>
    alert.incidentId === null && (keyOfAlert(alert, assessment, facts) ?? mainKey) === key;
  const starts = watched.alerts.filter(isFirst).flatMap(({ lastingSince }) => lastingSince ?? []);
  return instant(Math.min(...starts, watched.changedAt));
};

const reportedIncidentOf = ({ key, incidentId }: Sighting, { open }: Facts): IncidentState | undefined => {
  const incident = open.get(key);
  return incident?.id === incidentId && incident.notified !== null ? incident : undefined;
};

export const isReported = (sighting: Sighting, facts: Facts): boolean =>
  reportedIncidentOf(sighting, facts) !== undefined;

const untoldTimers = (sighting: Sighting, facts: Facts): Timer[] =>
  sighting.timers.filter((timer) => !reportedIncidentOf(sighting, facts)?.notified?.topics.includes(topicOf(timer)));

/** The message about a lost quorum has named it or its node, or that about a dark site a node that has not come back. */
const isKnownFrom = (earlier: Sighting, sighting: Sighting, timer: Timer, facts: Facts): boolean => {
  const incident = reportedIncidentOf(earlier, facts);
  // A fault that has returned within the same incident may have got no message.
  const isUntold = incident && earlier.since > (incident.updateSentAt ?? incident.openedAt);
  const topics = isUntold ? [] : (incident?.notified?.topics ?? []);
  if (earlier.endedAt === null || timer.since > earlier.endedAt + SKEW_MS || !namesHost(topics, timer)) return false;
  if (!isAboutQuorum(earlier)) return timer.kind === 'shutdown' && isAboutSite(earlier);
  // If the message said only that the node was disconnected, any other fault on it is new.
  const isOther = ({ code, culprits }: Cause): boolean =>
    code !== timer.code && culprits.includes(timer.host ?? '') && (code === 'link_cut' || causeIs(code, 'unconnected'));
  if (timer.kind === 'crash') return topics.includes(topicOf(timer));
  return (
    (isAboutNodes(sighting) || topics.includes(topicOf(timer))) && !incident?.notified?.assessment.causes.some(isOther)
  );
};

/** Until when the subject is settling: after a cause that people know of has ended, or before they hear of its lost quorum. */
const settlingUntil = (
  sighting: Sighting,
  others: readonly Sighting[],
  watched: Watched,
  facts: Facts,
): Instant | null => {
  const { key, since, timers, assessment } = sighting;
  const hasOwnAlert = watched.alerts.some((alert) => ownKeyOf(alert) === key && !ruleIs(alert.rule, 'failedWork'));
  if (hasOwnAlert || isAboutQuorum(sighting) || causeIs(assessment.causes[0]?.code, 'doneByHand')) return null;
  const awaitsQuorum = isAboutQuorum(facts.assessments.get(watched.id) ?? sighting) && !hasQuorumAlert(watched);
  const precedes = (end: Instant): boolean => timers.some((timer) => timer.isReported ?? end <= timer.since + SKEW_MS);
  const ends = others.flatMap((other) =>
    other.endedAt && isReported(other, facts) && precedes(other.endedAt) ? other.endedAt : [],
  );
  const last = Math.max(...ends, awaitsQuorum ? since + SKEW_MS : -Infinity);
  return last + SETTLING_MS > facts.now ? plus(instant(last), SETTLING_MS) : null;
};

const withOthers = (sighting: Sighting, all: readonly Sighting[], watched: Watched, facts: Facts): Sighting => {
  if (!isShown(sighting)) return sighting;
  const others = all.filter((other) => other !== sighting);
  const isProviders = sighting.assessment.causes.every((cause) => cause.isAboutArbiter || cause.culprits.length === 0);
  const isKnown = (timer: Timer): boolean =>
    !isProviders && others.some((other) => isKnownFrom(other, sighting, timer, facts));
  const timers = sighting.timers.map((timer): Timer => (isKnown(timer) ? { ...timer, isReported: true } : timer));
  return { ...sighting, timers, heldUntil: settlingUntil({ ...sighting, timers }, others, watched, facts) };
};

/** Brings the clocks of one subject up to date. What has ended without an incident is left out. */
export const followCauses = (watched: Watched, facts: Facts): Sighting[] => {
  const { id, customerId, clusterId, arbiterId } = watched;
  const { now } = facts;
  const before = new Map(watched.sightings.map((one) => [one.key, one]));
  const shown = shownBy(watched, facts);
  const view = viewOf(facts.assessments.get(id) ?? null, facts.subjects.get(id));
  const others = watched.sightings.flatMap((one) => (isAboutQuorum(one) ? [] : untoldTimers(one, facts)));
  const timersOf = (key: string, old: Sighting | undefined, start: Instant): Timer[] => {
    const stored = old?.timers ?? [];
    if (isAboutQuorum({ key }) && !shown.has(key))
      return hasQuorumAlert(watched, true) ? stored.map((one) => ({ ...one, pausedAt: one.pausedAt ?? now })) : [];
    // What only an alert shows ends with that alert, and is never hidden.
    const alerts = old?.alerts ?? [];
    const isOfAlert =
      watched.alerts.some((alert) => ownKeyOf(alert) === key) ||
      (alerts.length > 0 && alerts.every(({ rule }) => ruleIs(rule, 'ownCause')));
    const moment = { view, start, now, others, isKnown: old && isReported(old, facts) };
    return !shown.has(key) && isOfAlert ? [] : timersFor(key, shown.get(key), stored, moment);
  };
  const all = [...new Set([...shown.keys(), ...before.keys()])].flatMap((key): Sighting[] => {
    const [old, start] = [before.get(key), startOf(key, watched, facts)];
    // An alert about the quorum may be older than the faults that come with it.
    const timers = timersOf(key, old, isAboutQuorum({ key }) ? watched.changedAt : start);
    const assessment = shown.get(key) ?? old?.assessment;
    const incidentId = old?.incidentId === facts.open.get(key)?.id ? (old?.incidentId ?? null) : null;
    if (!assessment || (timers.length === 0 && incidentId === null)) return [];
    const known = { id: old?.id ?? facts.newId(), alerts: [], version: 0, heldUntil: null, ...old };
    const next = { ...known, key, incidentId, customerId, clusterId, arbiterId, assessment, timers };
    if (timers.length > 0) return [{ ...next, since: old && lasts(old) ? old.since : start, endedAt: null }];
    // Its alerts keep an incident open in case the cause returns. Without any, it waits as long by itself.
    const ending = old &&
      lasts(old) && { endedAt: now, heldUntil: old.alerts.length === 0 ? plus(now, SETTLING_MS) : null };
    return [{ since: start, endedAt: now, ...next, ...ending }];
  });
  return all.map((sighting) => withOthers(sighting, all, watched, facts));
};
