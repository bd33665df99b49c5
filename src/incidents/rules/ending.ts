import {
  causeIs,
  isAboutNodes,
  isAboutQuorum,
  isAboutSite,
  KEYS,
  type Assessment,
} from '../../diagnosis/rules/cause.ts';
import { SKEW_MS } from '../../votes/rules/cadence.ts';
import { isQuorumRule, subjectIdOf } from './alert-cause.ts';
import type { Facts } from './facts.ts';
import { namesHost, STABLE_MS, topicOf } from './grace-period.ts';
import { viewOf } from './hidden-causes.ts';
import type { IncidentState } from './incident-state.ts';
import { hasOutlasted } from './own-incident.ts';
import { isHeld, isShown, lasts, type Sighting, type Timer } from './sighting.ts';

/** A round's result, as far as the end of one incident depends on it. */
export interface Aftermath {
  /** Its own. */
  readonly sightings: readonly Sighting[];
  /** The others that last on the same subjects. */
  readonly others: readonly Sighting[];
  /** Those that have taken an alert from it in this round. */
  readonly successors: readonly Sighting[];
  /** Whether people know of a sighting after this round. */
  readonly isReported: (sighting: Sighting) => boolean;
}

/** `alerts`: as its last alert has ended. */
export type Ending = 'healthy' | 'merged' | 'alerts';

/** Whether it began at most so long before or after a sighting of the incident ended. */
const follows = (next: Sighting, { sightings }: Aftermath, earlierMs: number, laterMs = SKEW_MS): boolean =>
  sightings.some(({ endedAt, ...one }) => {
    const afterMs = next.since - (endedAt ?? next.since);
    return subjectIdOf(one) === subjectIdOf(next) && afterMs <= laterMs && afterMs >= -earlierMs;
  });

/** A node that a message has named is not back, whatever keeps it away later. */
const isAway = ({ kind, code }: Timer, incident: IncidentState): boolean =>
  isAboutSite(incident)
    ? kind !== 'refusal' && (causeIs(code, 'unread') || causeIs(code, 'hostAway'))
    : (isAboutQuorum(incident) || isAboutNodes(incident)) && causeIs(code, 'hostAway');

/** What a message has named is not resolved while it lasts under another key. The last one about a quorum repeats all of it. */
const stillNamed = (incident: IncidentState, aftermath: Aftermath): Sighting[] => {
  const topics = incident.customerId === null ? [] : (incident.notified?.topics ?? []);
  // Which side of a cut link Umpire names depends on what it can see.
  const wasCut = incident.notified?.assessment.causes.some(({ code }) => code === 'link_cut') ?? false;
  const isRepeated = (timer: Timer): boolean =>
    isAboutQuorum(incident) &&
    (topics.includes(topicOf(timer)) || timer.isReported === true || (timer.code === 'link_cut' && wasCut));
  const isNamed = (timer: Timer): boolean =>
    (topics.includes(topicOf(timer)) && !timer.pausedAt) ||
    (isAway(timer, incident) && (namesHost(topics, timer) || (timer.code === 'umpire_cut_off' && topics.length > 0)));
  // Between two causes of a node that stays away, Umpire may name none for a while.
  const laterMs = isAboutQuorum(incident) || isAboutSite(incident) ? STABLE_MS : SKEW_MS;
  return aftermath.others.filter(
    (one) => one.timers.some(isRepeated) || (one.timers.some(isNamed) && follows(one, aftermath, Infinity, laterMs)),
  );
};

/** A node of a silent site has not been seen since the message, and no later message names it. */
const hasMissingNode = ({ key, notified }: IncidentState, aftermath: Aftermath, { subjects }: Facts): boolean => {
  const { sightings, others, isReported } = aftermath;
  const topics = others.filter(isReported).flatMap(({ timers }) => timers.map(topicOf));
  const views = sightings.map((one) => viewOf(null, subjects.get(subjectIdOf(one))));
  const wasDark = causeIs(notified?.assessment.causes[0]?.code, 'endsWhenConnected');
  const unseen = views.flatMap(({ unread, connected }) =>
    unread.filter((name) => !wasDark || !connected.includes(name)),
  );
  const isMissing = (host: string): boolean =>
    namesHost(notified?.topics ?? [], { host }) && !namesHost(topics, { host });
  return isAboutSite({ key }) && unseen.some(isMissing);
};

/** A lost quorum that was announced takes over its fault without a message, so nothing else would end the alarm. */
const endingOfEmptied = (incident: IncidentState, { others, isReported }: Aftermath, { now }: Facts): Ending | null => {
  const quorum = others.find(isAboutQuorum);
  const goesOn = others.some((one) => hasOutlasted(one, incident));
  if (goesOn && !(quorum && isReported(quorum))) return null;
  return quorum && (goesOn || incident.clearedAt === now) ? 'merged' : 'alerts';
};

/** @returns null while it stays open */
export const endingOf = (incident: IncidentState, aftermath: Aftermath, facts: Facts): Ending | null => {
  const { now } = facts;
  const { sightings, others, successors, isReported } = aftermath;
  const { customerId, clearedAt, notified } = incident;
  if (sightings.length === 0) return endingOfEmptied(incident, aftermath, facts);
  if (sightings.some((one) => lasts(one) || isHeld(one, now)) || hasMissingNode(incident, aftermath, facts))
    return null;
  const [alerts, isQuorum] = [sightings.flatMap((one) => one.alerts), isAboutQuorum(incident)];
  const named = stillNamed(incident, aftermath);
  // What is hidden, or part of a lost quorum, gets no message of its own.
  const covers = (other: Sighting, one: Sighting): boolean => isShown(other) && (!isShown(one) || isAboutQuorum(other));
  const isKnown = (one: Sighting): boolean => [one, ...others.filter((other) => covers(other, one))].some(isReported);
  if (alerts.some(({ rule, isCleared }) => !isCleared || isQuorumRule(rule)) || !named.every(isKnown)) return null;
  const continues = (next: Sighting): boolean =>
    follows(next, aftermath, isQuorum ? Infinity : STABLE_MS) &&
    (notified === null || isReported(next) || next.key === KEYS.umpire);
  // That of an arbiter is over when the arbiter is back, whatever happens to a single cluster.
  const candidates = isQuorum ? others : successors.filter(() => customerId !== null || clearedAt === now);
  if (named.length > 0 || candidates.some(continues)) return 'merged';
  // Cleared alerts take a while to be resolved. People must hear at once that the cluster runs again, and before its next fault.
  if (alerts.length > 0) return isQuorum || (customerId !== null && successors.length > 0) ? 'healthy' : null;
  return successors.length > 0 ? 'healthy' : 'alerts';
};

/** What is still wrong with a subject of an incident whose own cause has ended, unless another incident shows that. */
export const remainingOf = (
  incident: IncidentState,
  { sightings, others }: Aftermath,
  facts: Facts,
): Assessment | undefined => {
  if (incident.customerId === null || incident.clearedAt === null) return undefined;
  const isWaiting =
    isAboutQuorum(incident) || sightings.some(({ alerts }) => alerts.some(({ isCleared }) => !isCleared));
  const fault = others.find(
    (other) => isShown(other) && !isAboutQuorum(other) && (isWaiting || other.incidentId === null),
  );
  return fault && (facts.assessments.get(subjectIdOf(fault)) ?? fault.assessment);
};
