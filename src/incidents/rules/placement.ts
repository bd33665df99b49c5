import { isAboutQuorum, KEYS } from '../../diagnosis/rules/cause.ts';
import { MINUTE_MS } from '../../kernel/time.ts';
import type { MemberAlert } from './alert-cause.ts';
import type { Facts, Watched } from './facts.ts';
import { hasQuorumAlert, isReported, keyOfAlert } from './follow-causes.ts';
import { STABLE_MS } from './grace-period.ts';
import { awaitsKey, isPartOf, isPartOfRecovery, mayHaveIncident, needsIncident } from './own-incident.ts';
import { isAboutAccess, isHeld, isShown, lasts, runningTimers, SETTLING_MS, type Sighting } from './sighting.ts';
import { isTooEarly, opensNoIncident } from './too-early.ts';

/* Where an alert is can only raise the severity of an incident. No message depends on it, so a wrong place hides nothing. */

export interface Placement {
  /** None for an alert that still waits, or whose incident has ended before it. */
  readonly homes: ReadonlyMap<MemberAlert, Sighting>;
  readonly withIncident: ReadonlySet<Sighting>;
}

interface Scene extends Pick<Placement, 'withIncident'> {
  readonly watched: Watched;
  readonly facts: Facts;
  readonly sightings: readonly Sighting[];
  /** While an alert about the quorum is open. */
  readonly quorum: Sighting | undefined;
  /** Those that may explain an alert about the vote. */
  readonly causes: readonly Sighting[];
}

/** The end of an incident does not wait for announced maintenance, or for one short fault after another. */
const LONGEST_STAY_MS = 3 * MINUTE_MS;

/** It may await a person for days, and explains nothing that happens meanwhile. */
const awaitsPerson = ({ assessment }: Sighting): boolean => assessment.meaning === 'ran_twice';

/** An alert is about the cause that began with it, and of those the most urgent. Only one rule is about Umpire's access. */
const nearestTo = (
  { rule, lastingSince, since }: MemberAlert,
  sightings: readonly Sighting[],
): Sighting | undefined => {
  const fitOf = (one: Sighting): number =>
    isShown(one) ? 1 + Number(rule === 'vote_unknown' || !one.timers.every(isAboutAccess)) : 0;
  const distanceOf = (one: Sighting): number => Math.floor(Math.abs(one.since - (lastingSince ?? since)) / STABLE_MS);
  return sightings.toSorted((a, b) => fitOf(b) - fitOf(a) || distanceOf(a) - distanceOf(b))[0];
};

/** It opens the incident of its cause, unless its cluster may still be recovering from another one. */
const homeOfNew = (alert: MemberAlert, { watched, facts, causes, withIncident }: Scene): Sighting | undefined => {
  const cause = nearestTo(alert, causes);
  if (cause && withIncident.has(cause)) return cause;
  const isOpen = facts.open.has(cause?.key ?? '');
  const isRecovering =
    !cause || (!isOpen && (isHeld(cause, facts.now) || runningTimers(cause).every(isPartOfRecovery)));
  const explains = (one: Sighting): boolean =>
    !awaitsPerson(one) && (!lasts(one) || (cause?.key === KEYS.checks && causes.includes(one)));
  const earlier = isRecovering ? [...withIncident].find(explains) : undefined;
  if (earlier || isTooEarly(alert, { ...facts, assessment: facts.assessments.get(watched.id) })) return earlier;
  return isOpen || !opensNoIncident(alert, facts.now) ? cause : undefined;
};

/** It stays while its subject shows the cause of its incident, and then until another cause has lasted. */
const homeAfter = (alert: MemberAlert, current: Sighting, { facts, quorum, causes, withIncident }: Scene): Sighting => {
  if (alert.clearedAt !== null) return current;
  // An alert about the vote moves from an access fault to one that affects the vote, which then gets its severity.
  const isMisplaced =
    alert.rule !== 'vote_unknown' && alert.lastingSince !== null && current.timers.every(isAboutAccess);
  const voteFault = causes.find((one) => isShown(one) && withIncident.has(one) && !one.timers.every(isAboutAccess));
  if (lasts(current) && !awaitsPerson(current)) return (isMisplaced && voteFault) || current;
  if (quorum && isShown(quorum)) return quorum;
  const overMs = facts.now - (current.endedAt ?? -Infinity);
  const isSettling = current === quorum || (isReported(current, facts) && overMs < SETTLING_MS);
  // The first hosts to time out may have got an incident before the fault turned out to be Umpire's.
  const umpire = causes.find(({ key }) => key === KEYS.umpire);
  const lasted = causes.filter((one) => withIncident.has(one) || overMs >= LONGEST_STAY_MS);
  return umpire ?? (isSettling ? undefined : nearestTo(alert, lasted)) ?? current;
};

const homeOf = (alert: MemberAlert, scene: Scene): Sighting | undefined => {
  const { watched, facts, sightings, quorum, withIncident } = scene;
  const current = sightings.find(({ incidentId }) => incidentId !== null && incidentId === alert.incidentId);
  const key = keyOfAlert(alert, facts.assessments.get(watched.id), facts);
  if (key !== null) {
    const own = sightings.find((one) => one.key === key && lasts(one) && !awaitsKey(one, watched, facts));
    if (own && !(current && isHeld(own, facts.now))) return own;
    return current && withIncident.has(current) ? current : undefined;
  }
  const isOrphan = !current && alert.incidentId !== null;
  if (isOrphan && alert.clearedAt !== null) return undefined;
  if ((current ? [current] : sightings).some((one) => isPartOf(quorum, one, facts.now))) return quorum;
  if (!current) return homeOfNew(alert, scene);
  return withIncident.has(current) ? homeAfter(alert, current, scene) : undefined;
};

export const placeAlerts = (sightings: readonly Sighting[], watched: Watched, facts: Facts): Placement => {
  // The alert of a quorum that has returned cannot end while a report is missing.
  const isCurrent = (one: Sighting): boolean => lasts(one) || !hasQuorumAlert(watched, true);
  const quorum = hasQuorumAlert(watched) ? sightings.filter(isAboutQuorum).find(isCurrent) : undefined;
  const eligible = sightings.filter((one) => mayHaveIncident(one, quorum, watched, facts));
  const withIncident = new Set(eligible.filter((one) => needsIncident(one, watched, facts)));
  const assessment = facts.assessments.get(watched.id);
  const isOnlyOfAlert = ({ key }: Sighting): boolean =>
    !assessment?.causes.some((cause) => cause.key === key) &&
    watched.alerts.some((alert) => keyOfAlert(alert, assessment, facts) === key);
  const causes = eligible.filter((one) => lasts(one) && !isAboutQuorum(one) && !isOnlyOfAlert(one));
  const homes = new Map<MemberAlert, Sighting>();
  for (const alert of watched.alerts) {
    const home = homeOf(alert, { watched, facts, sightings, quorum, causes, withIncident });
    if (!home) continue;
    homes.set(alert, home);
    withIncident.add(home);
  }
  return { homes, withIncident };
};
