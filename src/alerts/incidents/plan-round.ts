import { Inject, Injectable } from '@nestjs/common';
import { Assess } from '../../diagnosis/assess.ts';
import { CUT_OFF } from '../../diagnosis/rules/access.ts';
import { causeIs, KEYS, narrowTo, type Assessment } from '../../diagnosis/rules/cause.ts';
import type { Clock, Instant } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { Database } from '../../platform/database/database.ts';
import type { Alert } from '../alert.entity.ts';
import { GatherEvidence, subjectIdOf, type Evidence } from './gather-evidence.ts';
import type { Incident } from './incident.entity.ts';
import { IncidentsStore } from './incidents.store.ts';
import { MembersStore } from './members.store.ts';
import { assessAlert, isQuorumRule, ownKeyOf, UMPIRE, type Subject } from './rules/alert-cause.ts';
import { statusIn, statusOfAll } from './rules/cause-status.ts';
import { keepsItsAlerts, placeAlert } from './rules/placement.ts';
import type { CauseStatus } from './rules/review.ts';
import { isTooEarly, opensNoIncident } from './rules/too-early.ts';

/** Alerts that go to the incident with one key. */
export interface Move {
  readonly key: string;
  readonly alerts: readonly [Alert, ...Alert[]];
  /** For the incident, if it has to be opened. */
  readonly assessment: Assessment;
}

export interface Round {
  readonly now: Instant;
  readonly open: readonly Incident[];
  readonly moves: readonly Move[];
  /** By the key of the incident. */
  readonly statuses: ReadonlyMap<string, CauseStatus>;
}

/** Its cause is known without a look at its alerts, of which it may have thousands. */
const isFleetWide = ({ key, arbiterId }: Pick<Incident, 'key' | 'arbiterId'>): boolean =>
  key === KEYS.umpire || key === KEYS.arbiter(arbiterId ?? '');

const isAboutArbiterLine = (alert: Alert): boolean => ownKeyOf(alert) === KEYS.arbiterLine(alert.arbiterId ?? '');

/** What the alert blames if it is a cause by itself. */
const subjectOf = (alert: Alert, subjects: Evidence['subjects']): Subject | undefined =>
  alert.subjectKind === 'service'
    ? UMPIRE
    : subjects.get(isAboutArbiterLine(alert) ? (alert.arbiterId ?? '') : subjectIdOf(alert));

/** Decides which incident each alert belongs to, and whether the cause of each incident lasts. Changes nothing. */
@Injectable()
export class PlanRound {
  constructor(
    private readonly database: Database,
    private readonly incidents: IncidentsStore,
    private readonly members: MembersStore,
    private readonly gather: GatherEvidence,
    private readonly assess: Assess,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** @returns null if nothing is open */
  async run(): Promise<Round | null> {
    const session = this.database.read;
    const now = this.clock.now();
    const open = await this.incidents.open(session);
    const isCutOff = open.some(isFleetWide) && (await this.assess.isUmpireCutOff());
    const settled = open.filter(
      (incident) =>
        isFleetWide(incident) && keepsItsAlerts(incident, now) && (!isCutOff || incident.key === KEYS.umpire),
    );
    const alerts = await this.members.openOutside(
      session,
      settled.map(({ id }) => id),
    );
    if (open.length + alerts.length === 0) return null;

    const evidence = await this.evidenceFor(alerts, open);
    const fleetWide = new Map(
      open.filter(isFleetWide).map(({ key, arbiterId }) => {
        const assessment =
          key === KEYS.umpire ? (isCutOff ? CUT_OFF : null) : evidence.assessments.get(arbiterId ?? '');
        return [key, statusIn(key, assessment ?? null)];
      }),
    );
    // Clusters begin to reconnect in the very round in which such a cause ends.
    const cleared = open.map((one) =>
      fleetWide.get(one.key) === 'over' ? { ...one, clearedAt: one.clearedAt ?? now } : one,
    );
    const placed = placeAll(await this.withoutEarly(alerts, open, evidence, now), cleared, evidence, now);
    const statuses = new Map(
      [...placed].map(([key, own]) => [key, statusOfAll(own.map((one) => statusOf(key, one, evidence)))]),
    );
    for (const [key, status] of fleetWide) statuses.set(key, status);
    const idOf = new Map(open.map(({ key, id }) => [key, id]));
    const moves = [...placed].flatMap(([key, own]): Move[] => {
      if (!idOf.has(key) && own.every((alert) => opensNoIncident(alert, now))) return [];
      const [first, ...others] = own.filter(({ incidentId }) => incidentId === null || incidentId !== idOf.get(key));
      const assessment = first && openingAssessment(key, first, statuses.get(key), evidence);
      return first && assessment ? [{ key, alerts: [first, ...others], assessment }] : [];
    });
    return { now, open, moves, statuses };
  }

  private async withoutEarly(
    alerts: readonly Alert[],
    open: readonly Incident[],
    { assessments }: Evidence,
    now: Instant,
  ): Promise<Alert[]> {
    const isArbiterNew = alerts.some(({ rule, incidentId }) => rule === 'arbiter_unreachable' && incidentId === null);
    const isFallingSilent = isArbiterNew && (await this.assess.isFleetFallingSilent());
    const blocked = new Set(open.filter(isStillBlocked).map(({ key }) => key));
    return alerts.filter(
      (alert) => !isTooEarly(alert, { assessment: assessments.get(subjectIdOf(alert)), isFallingSilent, blocked, now }),
    );
  }

  private async evidenceFor(alerts: readonly Alert[], open: readonly Incident[]): Promise<Evidence> {
    const clusters = await this.gather.ofClusters(alerts);
    const ofArbiters = [...alerts, ...open.filter(isFleetWide)].filter(
      ({ clusterId }) => clusterId === null || clusters.assessments.get(clusterId)?.causes[0]?.isAboutArbiter,
    );
    const ofLines = alerts.filter(isAboutArbiterLine);
    const arbiters = await this.gather.ofArbiters(
      [...ofArbiters, ...ofLines].flatMap(({ arbiterId }) => arbiterId ?? []),
    );
    return {
      subjects: new Map([...clusters.subjects, ...arbiters.subjects]),
      assessments: new Map([...clusters.assessments, ...arbiters.assessments]),
    };
  }
}

const isStillBlocked = ({ clearedAt, assessment }: Incident): boolean =>
  clearedAt === null && causeIs(assessment.causes[0]?.code, 'unconnected');

const placeAll = (
  alerts: readonly Alert[],
  incidents: readonly Incident[],
  { assessments }: Evidence,
  now: Instant,
): Map<string, Alert[]> => {
  const byId = new Map(incidents.map((incident) => [incident.id, incident]));
  const stopped = alerts.filter(({ rule }) => isQuorumRule(rule)).map(({ subjectId }) => KEYS.quorum(subjectId));
  const open = new Map<string, Pick<Incident, 'clearedAt'>>([
    ...stopped.map((key) => [key, { clearedAt: null }] as const),
    ...incidents.map((incident) => [incident.key, incident] as const),
  ]);
  return Map.groupBy(alerts, (alert) => {
    const assessment = assessments.get(subjectIdOf(alert)) ?? null;
    return placeAlert(alert, { assessment, current: byId.get(alert.incidentId ?? '') ?? null, open, now });
  });
};

/** What one alert says about the cause of its incident. */
const statusOf = (key: string, alert: Alert, { subjects, assessments }: Evidence): CauseStatus => {
  const status = statusIn(key, assessments.get(subjectIdOf(alert)) ?? null);
  const subject = subjectOf(alert, subjects);
  if (typeof status !== 'string' || ownKeyOf(alert) !== key || alert.clearedAt !== null || !subject) return status;
  // An alert about the quorum is cleared only by evidence, which the assessment lacks.
  return isQuorumRule(alert.rule) ? 'unknown' : assessAlert(alert, subject, key);
};

/** @returns null if the subject of the alert was deleted, which resolves the alert */
const openingAssessment = (
  key: string,
  alert: Alert,
  status: CauseStatus | undefined,
  { subjects, assessments }: Evidence,
): Assessment | null => {
  const ofArbiter = key === KEYS.arbiter(alert.arbiterId ?? '') ? assessments.get(alert.arbiterId ?? '') : undefined;
  const known = (ofArbiter && narrowTo(key, ofArbiter)) ?? (typeof status === 'object' ? status : null);
  const subject = subjectOf(alert, subjects);
  return known ?? (subject ? assessAlert(alert, subject, key) : null);
};
