import type { AlertSeverity } from '../../alerts/rules/rule.ts';
import { causeIs, CAUSES, isAboutQuorum, isAboutSite, type Assessment } from '../../diagnosis/rules/cause.ts';
import { MINUTE_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { withStart } from './cause-start.ts';
import { begunWith, dueTimers, isAnnounced, narrowedTo, statusOf, type CauseStatus } from './due-causes.ts';
import type { Facts } from './facts.ts';
import { withBreaks } from './frequent-breaks.ts';
import { endOf, eventsOf, GRACE_PERIOD_MS, namesHost, STABLE_MS, topicOf } from './grace-period.ts';
import type { IncidentState, Notified, Reviewed, Waiting } from './incident-state.ts';
import { isWorse, severityOf } from './severity.ts';
import { isRenamed, runningTimers, type Sighting, type Timer } from './sighting.ts';

/** Counts the current assessment too. */
const longestOf = ({ assessment, changedAt, clearedAt, waiting }: Reviewed, now: Instant): Waiting['longest'] => {
  const earlier = waiting?.longest ?? null;
  const ms = now - changedAt;
  return clearedAt === null && ms >= (earlier?.ms ?? 0) ? { assessment, ms } : earlier;
};

const waitingOf = (before: Reviewed, after: Reviewed, sightings: readonly Sighting[], facts: Facts): Waiting => {
  const { now } = facts;
  const newestFirst = sightings
    .flatMap((one) => runningTimers(one).filter((timer) => !isAnnounced(timer, one, facts)))
    .toSorted((a, b) => b.since - a.since);
  const hasEnded = after.clearedAt !== null;
  return {
    timers: [...new Map(newestFirst.map((timer) => [topicOf(timer), timer])).values()],
    longest:
      hasEnded || after.changedAt !== before.changedAt ? longestOf(before, now) : (before.waiting?.longest ?? null),
    breaks: withBreaks(before.waiting?.breaks ?? [], hasEnded ? (before.waiting?.timers ?? []) : [], now),
  };
};

export const UPDATE_EVERY_MS = 5 * MINUTE_MS;
/** Faults that began together become due some seconds apart. */
const NEWS_EVERY_MS = 10 * SECOND_MS;

/** Changes when people have something else to do. That more clusters are affected, or an invitation is for more nodes, is no such change. */
const causesIn = ({ causes }: Assessment): string =>
  JSON.stringify(
    causes.map(({ code, culprits, action }) => [code, culprits, action?.command.replace(/ --nodes \d+/, '')]),
  );

/** People who were told to wait hear when the job can run. */
const isUnblocked = ({ causes: [now] }: Assessment, { causes: [known] }: Assessment): boolean =>
  known?.blocked !== undefined && now?.blocked === undefined;

/** A cause that people have not heard of must outlast its own grace period, also on a host that they have. */
const stableAfter = ({ causes }: Assessment, known: Assessment): number => {
  const others = causes.filter(({ code }) => !known.causes.some((cause) => cause.code === code));
  const longest = Math.max(STABLE_MS, ...others.map(({ code }) => GRACE_PERIOD_MS[CAUSES[code].gracePeriod]));
  return Math.min(longest, GRACE_PERIOD_MS.unseen);
};

/** @param news the timers that have become due. @param isSettled whether no other is running or hidden */
const isUpdateDue = (
  incident: Reviewed,
  next: Notified,
  news: readonly Timer[],
  isSettled: boolean,
  now: Instant,
): boolean => {
  const { notified, changedAt, updateSentAt, mutedUntil } = incident;
  if (notified === null) return false;
  const [{ assessment, severity }, known] = [next, notified.assessment];
  // It is as critical as the two qnetds or the lost quorum before it, but destroys data by the second.
  if (assessment.meaning === 'runs_twice' && known.meaning !== 'runs_twice') return true;
  // A lost quorum must not wait behind the check after a split brain.
  if (known.meaning === 'ran_twice' && assessment.meaning !== 'ran_twice') return true;
  const isMuted = now < (mutedUntil ?? now);
  const isAfter = (ms: number): boolean => updateSentAt === null || now - updateSentAt >= ms;
  // A mute covers only the hosts that people were told about.
  if (news.some((timer) => !isMuted || (timer.host !== null && !namesHost(notified.topics, timer))))
    return isAfter(NEWS_EVERY_MS);
  if (!isSettled || now - changedAt < stableAfter(assessment, known)) return false;
  if (isWorse(severity, notified.severity) || (assessment.meaning === 'ran_twice' && known.meaning !== 'ran_twice'))
    return true;
  const isMilder = severity !== notified.severity && !assessment.causes.every(({ code }) => causeIs(code, 'unread'));
  const hasChanged = isMilder || causesIn(assessment) !== causesIn(known) || isUnblocked(assessment, known);
  return hasChanged && isAfter(UPDATE_EVERY_MS) && !isMuted;
};

/** An incident ends with the words that people know, not with what a booting node seemed to suffer from last. */
export const finalAssessment = (incident: Reviewed, now: Instant): Assessment =>
  (incident.notified ?? longestOf(incident, now) ?? incident).assessment;

const withStatus = <T extends Reviewed>(incident: T, status: CauseStatus, severity: AlertSeverity, now: Instant): T => {
  if (status === 'over')
    return { ...incident, assessment: finalAssessment(incident, now), clearedAt: incident.clearedAt ?? now };
  if (status === 'unknown') return incident;
  const hasChanged = severity !== incident.severity || causesIn(status) !== causesIn(incident.assessment);
  const assessment = withStart(status, incident, now);
  return { ...incident, severity, assessment, clearedAt: null, changedAt: hasChanged ? now : incident.changedAt };
};

export interface Review {
  readonly incident: IncidentState;
  readonly notice: 'open' | 'update' | null;
  /** The sightings that people know of, or are told of now. */
  readonly reported: readonly Sighting[];
}

/** Brings an open incident up to date with its sightings. Idempotent: applied to its own result, it changes nothing. */
export const reviewIncident = (before: IncidentState, sightings: readonly Sighting[], facts: Facts): Review => {
  const { now } = facts;
  const status = statusOf(sightings);
  const incident = withStatus(before, status, severityOf(before, sightings, facts), now);
  const all = sightings.flatMap(({ timers }) => timers);
  const known = new Set(before.notified?.topics);
  const isKnown = (timer: Timer): boolean => known.has(topicOf(timer));
  // A fault that has returned since the last message gets its grace period again.
  const isStillKnown = (timer: Timer): boolean =>
    isKnown(timer) &&
    !isRenamed(timer, now) &&
    (timer.since <= (before.updateSentAt ?? before.openedAt) || now >= endOf(timer));
  const dueIn = new Map(sightings.map((one) => [one, dueTimers(one, before.notified === null, facts)]));
  const overdue = [...dueIn.values()].flat().filter((timer) => !isKnown(timer));
  const news = [...overdue, ...sightings.flatMap((one) => begunWith(overdue, one, facts))];
  // The first message about the quorum names all faults of its cluster.
  const isWhole = isAboutQuorum(before) && before.notified === null && news.length > 0;
  const told = isWhole ? sightings.flatMap(runningTimers) : [...all.filter(isStillKnown), ...news];
  const topics = new Set(news.map(topicOf));
  const hasNews = (one: Sighting): boolean =>
    runningTimers(one).some((timer) => topics.has(topicOf(timer)) && !isAnnounced(timer, one, facts));
  const reported = sightings.filter((one) => dueIn.get(one)?.length || hasNews(one));
  // The clusters of a site can be in different states, so the message describes one that it lists.
  const { meaning } = ((isAboutSite(before) && reported[0]) || incident).assessment;
  const due = typeof status === 'object' ? narrowedTo({ ...incident.assessment, meaning }, told) : null;
  const assessment = due ?? (isAboutQuorum(before) && typeof status === 'object' ? incident.assessment : null);
  const next = assessment && {
    ...before.notified,
    severity: incident.severity,
    assessment,
    // A hidden crash may have ended, so it is reported again if it reappears.
    topics: [...new Set(told.filter(({ kind, pausedAt }) => kind !== 'crash' || !pausedAt).map(topicOf))],
  };
  if (before.notified === null && next && news.length > 0)
    return { incident: { ...incident, notified: next, waiting: null }, notice: 'open', reported };
  if (before.notified === null) {
    const waiting = waitingOf(before, incident, sightings, facts);
    return { incident: { ...incident, waiting }, notice: null, reported };
  }
  const isSettled = all.every(isStillKnown) && sightings.flatMap(runningTimers).length === all.length;
  if (next && isUpdateDue(incident, next, news, isSettled, now))
    return { incident: { ...incident, notified: next, updateSentAt: now }, notice: 'update', reported };
  // What has ended, and is not in the last message, is news if it returns.
  const standing = new Set([...all, ...before.notified.assessment.causes.flatMap(eventsOf)].map(topicOf));
  const kept = [...known].filter((one) => isAboutQuorum(before) || standing.has(one));
  const notified = { ...before.notified, topics: kept };
  return { incident: { ...incident, notified }, notice: null, reported };
};
