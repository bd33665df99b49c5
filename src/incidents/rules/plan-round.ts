import type { Owner } from '../../alerts/rules/symptom.ts';
import { isAboutUmpire } from '../../diagnosis/rules/access.ts';
import { KEYS } from '../../diagnosis/rules/cause.ts';
import { instant } from '../../kernel/time.ts';
import { isSilenceRule, ownKeyOf, subjectIdOf, type MemberAlert } from './alert-cause.ts';
import { isToldOf, withCustomerParts } from './customer-parts.ts';
import { endingOf, remainingOf, type Aftermath, type Ending } from './ending.ts';
import type { Facts, Watched } from './facts.ts';
import { followCauses } from './follow-causes.ts';
import { warnsOfShortBreaks } from './frequent-breaks.ts';
import type { IncidentState } from './incident-state.ts';
import { placeAlerts } from './placement.ts';
import { reviewIncident, type Review } from './review.ts';
import { isAboutAccess, isShown, lasts, type AlertSummary, type Sighting } from './sighting.ts';

/** What becomes of one incident. */
export interface Outcome extends Review {
  /** null if it stays open. */
  readonly ending: Ending | null;
  /** The keys of the incidents that have taken alerts from it. */
  readonly successorKeys: readonly string[];
}

export interface Round {
  /** Of the watched subjects. Those that are missing have ended. */
  readonly sightings: readonly Sighting[];
  /** The alerts that get another incident, with their new sightings. */
  readonly moves: ReadonlyMap<MemberAlert, Sighting>;
  readonly outcomes: readonly Outcome[];
}

const ownerOf = ({ key, customerId, clusterId, arbiterId }: Sighting): Owner => {
  const nobody = { customerId: null, clusterId: null, arbiterId: null };
  if (isAboutUmpire(key)) return nobody;
  if ([KEYS.arbiter, KEYS.arbiterLine].some((of) => key === of(arbiterId ?? ''))) return { ...nobody, arbiterId };
  if ([KEYS.site, KEYS.siteLine].some((of) => key === of(customerId ?? ''))) return { ...nobody, customerId };
  return { customerId, clusterId, arbiterId };
};

/** While the vote is unknown, its other alerts say nothing about the present. Nor do they make a fault of Umpire's access worse. */
const summaryOf = (
  alert: MemberAlert,
  home: Sighting,
  { id, setRules, sightings }: Watched,
  { subjects }: Facts,
): AlertSummary => {
  const { rule, severity, clearedAt, lastingSince } = alert;
  const isSet = setRules.some(({ name }) => name === rule);
  const hasOtherCause = home.key === KEYS.access(id) && sightings.some((one) => one.id !== home.id && lasts(one));
  const isBlind = subjects.get(id)?.isUnknown || hasOtherCause || home.timers.every(isAboutAccess);
  const isBeside = isBlind && !isSilenceRule(rule) && ownKeyOf(alert) === null && !isSet;
  const applies = lastingSince !== null && lasts(home) && !isBeside;
  return { rule, severity, isSet, isCleared: clearedAt !== null, applies };
};

const newIncident = (id: string, sightings: readonly [Sighting, ...Sighting[]], { now }: Facts): IncidentState => ({
  id,
  key: sightings[0].key,
  ...ownerOf(sightings[0]),
  severity: sightings[0].alerts.find(({ applies }) => applies)?.severity ?? 'error',
  assessment: sightings[0].assessment,
  since: instant(sightings.reduce((first: number, { since }) => Math.min(first, since), now)),
  openedAt: now,
  changedAt: now,
  clearedAt: null,
  notified: null,
  notifiedCustomerIds: [],
  updateSentAt: null,
  mutedUntil: null,
});

/** The alert about a lost quorum stays open while any report is missing, although a node that answers has its quorum again. */
const withoutOutdated = (watched: Watched, { assessments }: Facts): Watched => {
  if (assessments.get(watched.id)?.meaning !== 'vote_unconfirmed') return watched;
  const alerts = watched.alerts.filter(({ rule, incidentId }) => rule !== 'vote_lost' || incidentId === null);
  return { ...watched, alerts };
};

const sightingsAfter = (facts: Facts): Pick<Round, 'sightings' | 'moves'> => {
  const ids = new Map([...facts.open].map(([key, { id }]) => [key, id]));
  const idOf = (key: string): string => ids.getOrInsertComputed(key, () => facts.newId());
  const moves = new Map<MemberAlert, Sighting>();
  const sightings = facts.watched.flatMap((stored) => {
    const watched = withoutOutdated(stored, facts);
    const followed = followCauses(watched, facts);
    const { homes, withIncident } = placeAlerts(followed, watched, facts);
    return followed.flatMap((before) => {
      const own = watched.alerts.filter((alert) => homes.get(alert) === before);
      const incidentId = withIncident.has(before) ? idOf(before.key) : null;
      const after = { ...before, incidentId, alerts: own.map((alert) => summaryOf(alert, before, watched, facts)) };
      for (const alert of own) if (alert.incidentId !== incidentId) moves.set(alert, after);
      return lasts(after) || incidentId !== null ? after : [];
    });
  });
  return { sightings, moves };
};

/** Customers hear only of what lasts. */
const isOnlyAboutBreaks = (id: string, moves: Round['moves']): boolean => {
  const joining = [...moves].filter(([, { incidentId }]) => incidentId === id);
  return joining.length > 0 && joining.every(([alert]) => warnsOfShortBreaks(alert));
};

/** Decides which causes last, which incident each of them and each alert has, and which messages are due. */
export const planRound = (facts: Facts): Round => {
  const { sightings, moves } = sightingsAfter(facts);
  const byIncident = Map.groupBy([...sightings, ...facts.otherSightings], ({ incidentId }) => incidentId);
  const opened = [...byIncident].flatMap(([id, [first, ...others]]) =>
    id !== null && first && !facts.open.has(first.key) ? newIncident(id, [first, ...others], facts) : [],
  );
  const reviews = [...facts.open.values(), ...opened].map((before): Review => {
    const own = byIncident.get(before.id) ?? [];
    const { incident, ...review } = reviewIncident(before, own, facts);
    const isQuiet = review.notice === 'open' && incident.notified && isOnlyAboutBreaks(before.id, moves);
    const notified = isQuiet ? { ...incident.notified, isForProviderOnly: true as const } : incident.notified;
    return { ...review, incident: withCustomerParts({ ...incident, notified }, own, facts) };
  });

  const reportedIds = new Set<string | null>(
    reviews.flatMap(({ incident }) => (incident.notified && incident.customerId ? incident.id : [])),
  );
  // An incident of the provider may have been reported for other clusters only.
  const due = new Set(reviews.flatMap(({ incident, reported }) => reported.filter((one) => isToldOf(one, incident))));
  const lasting = Map.groupBy(sightings.filter(lasts), subjectIdOf);
  const leaving = Map.groupBy(moves, ([{ incidentId }]) => incidentId);
  const outcomes = reviews.map(({ incident, ...review }): Outcome => {
    const own = byIncident.get(incident.id) ?? [];
    const subjectIds = own.some(lasts) ? [] : new Set([incident.clusterId ?? '', ...own.map(subjectIdOf)]);
    const aftermath: Aftermath = {
      sightings: own,
      others: [...subjectIds].flatMap((id) => lasting.get(id) ?? []),
      successors: (leaving.get(incident.id) ?? []).map(([, next]) => next),
      isReported: (sighting) => reportedIds.has(sighting.incidentId) || due.has(sighting),
    };
    const isUnseen = incident.customerId !== null && own.some(lasts) && !own.some(isShown) ? true : undefined;
    const assessment = { ...incident.assessment, remaining: remainingOf(incident, aftermath, facts), isUnseen };
    const successorKeys = aftermath.successors.map(({ key }) => key);
    const ending = endingOf(incident, aftermath, facts);
    return { ...review, incident: { ...incident, assessment }, ending, successorKeys };
  });
  return { sightings, moves, outcomes };
};
