import { Inject, Injectable } from '@nestjs/common';
import { Assess } from '../diagnosis/assess.ts';
import { CUT_OFF } from '../diagnosis/rules/access.ts';
import { causeIs, KEYS, type Assessment } from '../diagnosis/rules/cause.ts';
import { plus, type Clock, type Instant } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import type { Alert } from '../alerts/alert.entity.ts';
import { ruleIs } from '../alerts/rules/rule.ts';
import { GatherEvidence, subjectIdOf, type FleetEvidence } from './gather-evidence.ts';
import type { Incident } from './incident.entity.ts';
import { IncidentsStore } from './incidents.store.ts';
import { MembersStore } from './members.store.ts';
import { endingEarlier, isAboutArbiterLine, movesIn, subjectOf, withLatestChange, type Round } from './round.ts';
import { assessAlert, isQuorumRule, isSilenceRule, ownKeyOf } from './rules/alert-cause.ts';
import { statusIn, statusOfAll } from './rules/cause-status.ts';
import { placeAlert } from './rules/placement.ts';
import { progressOf, type IncidentProgress } from './rules/progress.ts';
import { phaseOf, SETTLING_MS, type OpenIncident } from './rules/recovery.ts';
import type { CauseStatus } from './rules/review.ts';
import { isTooEarly } from './rules/too-early.ts';

/** Its cause is known without a look at its alerts, of which it may have thousands. */
const isFleetWide = ({ key, arbiterId }: Pick<Incident, 'key' | 'arbiterId'>): boolean =>
  key === KEYS.umpire || key === KEYS.arbiter(arbiterId ?? '');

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
    const now = this.clock.now();
    const open = await this.incidents.open(this.database.read);
    const isCutOff = open.some(isFleetWide) && (await this.assess.isUmpireCutOff());
    const settled = open.filter(
      (incident) => isFleetWide(incident) && keepsAlerts(incident, now) && (!isCutOff || incident.key === KEYS.umpire),
    );
    const stored = await this.alertsToPlace(open, settled, now);
    if (open.length + stored.length === 0) return null;

    const evidence = await this.evidenceFor(stored, open);
    const alerts = stored.map((alert) => withLatestChange(alert, evidence));
    const before = Map.groupBy(alerts, ({ incidentId }) => incidentId);
    const statusWith = (incident: Incident, members: readonly Alert[] = []): CauseStatus =>
      isFleetWide(incident)
        ? fleetWideStatus(incident, isCutOff, evidence)
        : statusOfMembers(incident.key, members, evidence);
    // Clusters begin to recover in the very round in which a cause ends.
    const current = new Map(open.map((one) => [one.id, asOfNow(one, statusWith(one, before.get(one.id)), now)]));
    const placed = placeAll(await this.withoutEarly(alerts, open, evidence, now), current, evidence, now);
    const statuses = new Map([...placed].map(([key, own]) => [key, statusOfMembers(key, own, evidence)]));
    for (const incident of open.filter(isFleetWide)) statuses.set(incident.key, statusWith(incident));
    const lastingKeys = new Set([...statuses].flatMap(([key, status]) => (typeof status === 'object' ? [key] : [])));
    const progress = new Map<string, IncidentProgress>();
    for (const incident of open.filter(({ customerId }) => customerId !== null)) {
      const { id, key, assessment } = incident;
      const members = placed.get(key) ?? [];
      const leaving = (before.get(id) ?? []).filter((alert) => !members.includes(alert));
      const own = statusWith(incident, [...members, ...leaving]);
      const status = own === 'unknown' && current.get(id)?.clearedAt !== null ? 'over' : own;
      const membership = { key, status, members, leaving, lastingKeys, remained: assessment.remaining };
      progress.set(
        key,
        progressOf(membership, (alert) => faultOf(alert, evidence)),
      );
    }
    const moves = movesIn(placed, open, statuses, evidence, now);
    return endingEarlier({ now, open, moves, statuses, progress }, before, evidence);
  }

  /** Without the cleared alerts of incidents that have not waited for them. */
  private async alertsToPlace(open: readonly Incident[], settled: readonly Incident[], now: Instant): Promise<Alert[]> {
    const { read } = this.database;
    const idsOf = (incidents: readonly Incident[]): string[] => incidents.map(({ id }) => id);
    const openIds = new Set(idsOf(open));
    const ofArbiters = idsOf(settled.filter(({ key }) => key !== KEYS.umpire));
    const alerts = [
      ...(await this.members.openOutside(read, idsOf(settled))),
      ...(ofArbiters.length > 0 ? await this.members.withWorkingQnetd(read, ofArbiters, plus(now, -SETTLING_MS)) : []),
    ];
    return alerts.filter(
      ({ incidentId, clearedAt }) => incidentId === null || openIds.has(incidentId) || clearedAt === null,
    );
  }

  private async withoutEarly(
    alerts: readonly Alert[],
    open: readonly Incident[],
    { assessments }: FleetEvidence,
    now: Instant,
  ): Promise<Alert[]> {
    const isSilenceNew = alerts.some(({ rule, incidentId }) => isSilenceRule(rule) && incidentId === null);
    const isFallingSilent = isSilenceNew && (await this.assess.isFleetFallingSilent());
    const blocked = new Set(open.filter(isStillBlocked).map(({ key }) => key));
    return alerts.filter(
      (alert) => !isTooEarly(alert, { assessment: assessments.get(subjectIdOf(alert)), isFallingSilent, blocked, now }),
    );
  }

  private async evidenceFor(alerts: readonly Alert[], open: readonly Incident[]): Promise<FleetEvidence> {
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

/** Most of its alerts are not even loaded meanwhile. Among thousands of clusters that reconnect, some always seem to have another fault. */
const keepsAlerts = (incident: Incident, now: Instant): boolean =>
  ['lasting', 'settling'].includes(phaseOf(incident, now));

const fleetWideStatus = (
  { key, arbiterId }: Incident,
  isCutOff: boolean,
  { assessments }: FleetEvidence,
): CauseStatus =>
  statusIn(key, key === KEYS.umpire ? (isCutOff ? CUT_OFF : null) : (assessments.get(arbiterId ?? '') ?? null));

const asOfNow = (
  { key, clearedAt, changedAt, notified, assessment }: Incident,
  status: CauseStatus,
  now: Instant,
): OpenIncident => ({
  key,
  clearedAt: status === 'over' ? (clearedAt ?? now) : status === 'unknown' ? clearedAt : null,
  isKnown: notified !== null,
  cause: assessment.causes[0]?.code,
  awaitsPerson: assessment.meaning === 'ran_twice' && now - changedAt >= SETTLING_MS,
});

/** @param incidents by their ids */
const placeAll = (
  alerts: readonly Alert[],
  incidents: ReadonlyMap<string, OpenIncident>,
  { assessments }: FleetEvidence,
  now: Instant,
): Map<string, Alert[]> => {
  const opening = alerts
    .filter(({ rule }) => isQuorumRule(rule))
    .map(({ subjectId }): OpenIncident => ({ key: KEYS.quorum(subjectId), clearedAt: null, isKnown: true }));
  const open = new Map([...opening, ...incidents.values()].map((incident) => [incident.key, incident]));
  return Map.groupBy(alerts, (alert) => {
    const assessment = assessments.get(subjectIdOf(alert)) ?? null;
    return placeAlert(alert, { assessment, current: incidents.get(alert.incidentId ?? '') ?? null, open, now });
  });
};

/** A job stays frozen when its cluster is well again. */
const faultOf = (alert: Alert, { subjects, assessments }: FleetEvidence): Assessment | null => {
  const subject = subjectOf(alert, subjects);
  const own = subject && ruleIs(alert.rule, 'failedWork') ? assessAlert(alert, subject, ownKeyOf(alert) ?? '') : null;
  return assessments.get(subjectIdOf(alert)) ?? own;
};

/** Stopping one side of a split brain comes before checking its guests. */
const statusOfMembers = (key: string, members: readonly Alert[], evidence: FleetEvidence): CauseStatus => {
  const statusOfThose = (isForPerson: boolean): CauseStatus =>
    statusOfAll(
      members
        .filter(({ rule }) => ruleIs(rule, 'endedByPerson') === isForPerson)
        .map((alert) => statusOf(key, alert, evidence)),
    );
  const status = statusOfThose(false);
  return status === 'over' ? statusOfThose(true) : status;
};

/** What one alert says about the cause of its incident. */
const statusOf = (key: string, alert: Alert, { subjects, assessments }: FleetEvidence): CauseStatus => {
  const assessment = assessments.get(subjectIdOf(alert)) ?? null;
  const status = statusIn(key, assessment);
  const subject = subjectOf(alert, subjects);
  if (typeof status !== 'string' || ownKeyOf(alert) !== key || alert.clearedAt !== null || !subject) return status;
  if (!isQuorumRule(alert.rule)) return assessAlert(alert, subject, key);
  // An alert about the quorum is not cleared while a report is missing, but the nodes that answer may show that its words are outdated.
  const isOutdated = assessment?.meaning === 'vote_unconfirmed' || assessment?.meaning === 'not_as_recorded';
  return alert.rule === 'vote_lost' && isOutdated ? { ...assessment, key } : 'unknown';
};
