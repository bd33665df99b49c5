import type { Alert } from '../alerts/alert.entity.ts';
import { KEYS, narrowTo, type Assessment } from '../diagnosis/rules/cause.ts';
import type { Instant } from '../kernel/time.ts';
import { subjectIdOf, type FleetEvidence } from './gather-evidence.ts';
import type { Incident } from './incident.entity.ts';
import { assessAlert, ownKeyOf, UMPIRE, type Subject } from './rules/alert-cause.ts';
import { GRACE_PERIOD_MS } from './rules/grace-period.ts';
import { belongsToQuorum } from './rules/cause-start.ts';
import { isFollowedByFault } from './rules/next-fault.ts';
import type { IncidentProgress } from './rules/progress.ts';
import type { CauseStatus } from './rules/review.ts';
import { opensNoIncident } from './rules/too-early.ts';

/** Alerts that go to the incident with one key. */
export interface AlertTransfer {
  readonly key: string;
  readonly alerts: readonly [Alert, ...Alert[]];
  /** For the incident, if it has to be opened. */
  readonly assessment: Assessment;
}

export interface Round {
  readonly now: Instant;
  readonly open: readonly Incident[];
  readonly moves: readonly AlertTransfer[];
  /** By the key of the incident. */
  readonly statuses: ReadonlyMap<string, CauseStatus>;
  /** By the key of the incident; only for those of one customer. */
  readonly progress: ReadonlyMap<string, IncidentProgress>;
}

export const isAboutArbiterLine = (alert: Alert): boolean =>
  ownKeyOf(alert) === KEYS.arbiterLine(alert.arbiterId ?? '');

/** What the alert blames if it is a cause by itself. */
export const subjectOf = (alert: Alert, subjects: FleetEvidence['subjects']): Subject | undefined =>
  alert.subjectKind === 'service'
    ? UMPIRE
    : subjects.get(isAboutArbiterLine(alert) ? (alert.arbiterId ?? '') : subjectIdOf(alert));

/**
 * A round may see a vote state before the alerts are evaluated for it. An alert in an incident would then date its new cause from its
 * previous change, and that cause would get no grace period.
 */
export const withLatestChange = (alert: Alert, { subjects }: FleetEvidence): Alert => {
  const changedAt = subjects.get(subjectIdOf(alert))?.voteChangedAt ?? alert.updatedAt;
  const followsVote = alert.incidentId !== null && ownKeyOf(alert) === null;
  return followsVote && changedAt > alert.updatedAt ? { ...alert, updatedAt: changedAt } : alert;
};

/** @returns null if the subject of the alert was deleted, which resolves the alert */
const openingAssessment = (
  key: string,
  alert: Alert,
  status: CauseStatus | undefined,
  { subjects, assessments }: FleetEvidence,
): Assessment | null => {
  const ofArbiter = key === KEYS.arbiter(alert.arbiterId ?? '') ? assessments.get(alert.arbiterId ?? '') : undefined;
  const known = (ofArbiter && narrowTo(key, ofArbiter)) ?? (typeof status === 'object' ? status : null);
  const subject = subjectOf(alert, subjects);
  return known ?? (subject ? assessAlert(alert, subject, key) : null);
};

/** @param placed the open alerts by the key of the incident that they belong to */
export const movesIn = (
  placed: ReadonlyMap<string, readonly Alert[]>,
  open: readonly Incident[],
  statuses: Round['statuses'],
  evidence: FleetEvidence,
  now: Instant,
): AlertTransfer[] => {
  const idOf = new Map(open.map(({ key, id }) => [key, id]));
  return [...placed].flatMap(([key, own]): AlertTransfer[] => {
    if (!idOf.has(key) && own.every((alert) => opensNoIncident(alert, now))) return [];
    const [first, ...others] = own.filter(({ incidentId }) => incidentId === null || incidentId !== idOf.get(key));
    const assessment = first && openingAssessment(key, first, statuses.get(key), evidence);
    if (!first || !assessment) return [];
    const awaitsQuorum = belongsToQuorum(assessment) && now - first.openedAt < GRACE_PERIOD_MS.superseded;
    return awaitsQuorum ? [] : [{ key, alerts: [first, ...others], assessment }];
  });
};

/**
 * Ends the incidents that another fault has followed. One with the same key can only be opened in the next round.
 * @param members the open alerts by the id of their incident before this round
 */
export const endingEarlier = (
  round: Round,
  members: ReadonlyMap<string | null, readonly Alert[]>,
  { assessments }: FleetEvidence,
): Round => {
  const { now, open, moves, statuses } = round;
  const lasting = open.filter(({ key }) => typeof statuses.get(key) === 'object');
  const openedAt = new Map(lasting.map((incident) => [incident.key, incident.openedAt]));
  const isEnded = (incident: Incident): boolean => {
    const alerts = members.get(incident.id) ?? [];
    const faults = alerts.flatMap((alert) => assessments.get(subjectIdOf(alert)) ?? []);
    return incident.customerId !== null && isFollowedByFault(incident, { alerts, faults, openedAt, now });
  };
  const ended = new Set(open.filter(isEnded).map(({ key }) => key));
  const progress = new Map(round.progress);
  for (const key of ended) progress.set(key, { endsAs: 'healthy' });
  return { ...round, progress, moves: moves.filter(({ key }) => !ended.has(key)) };
};
