import { isDeepStrictEqual } from 'node:util';
import { Inject, Injectable } from '@nestjs/common';
import { mayReopen } from '../alerts/rules/reopening.ts';
import { isAboutUmpire } from '../diagnosis/rules/access.ts';
import { KEYS } from '../diagnosis/rules/cause.ts';
import { isInFuture } from '../kernel/clock-change.ts';
import type { Clock, Instant } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Loops } from '../platform/clock/loops.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { isUniqueViolation } from '../platform/database/constraint.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import type { Alert } from '../alerts/alert.entity.ts';
import { Overtaken } from '../alerts/keep-alerts.ts';
import type { AlertAction } from '../alerts/rules/notice.ts';
import { CompleteIncident } from './complete-incident.ts';
import { BLANK, isNew, type Incident } from './incident.entity.ts';
import { IncidentsStore } from './incidents.store.ts';
import { MembersStore, type Tally } from './members.store.ts';
import { PlanRound } from './plan-round.ts';
import type { AlertTransfer, Round } from './round.ts';
import { warnsOfShortBreaks } from './rules/frequent-breaks.ts';
import { isAboutQuorum } from './rules/recovery.ts';
import { finalAssessment, reviewIncident, severityOf, type IncidentResolution } from './rules/review.ts';
import { beginWaiting, hasLasted, sinceOf, type Urgency } from './rules/waiting.ts';
import { SendIncidentNotice, type Sending } from './send-incident-notice.ts';

/** More urgent than any alert. */
const FIRST = -1;

interface Change {
  readonly before: Incident;
  readonly after: Incident;
  readonly notice: AlertAction | null;
}

/** Puts alerts into incidents, and saves each change of an incident with its audit event and its notices in one transaction. */
@Injectable()
export class UpdateIncidents {
  private readonly startedAt: Instant;

  constructor(
    private readonly database: Database,
    private readonly incidents: IncidentsStore,
    private readonly members: MembersStore,
    private readonly plan: PlanRound,
    private readonly complete: CompleteIncident,
    private readonly notices: SendIncidentNotice,
    @Inject(CLOCK) clock: Clock,
    loops: Loops,
  ) {
    this.startedAt = clock.now();
    loops.add('update-incidents', () => this.run());
  }

  /** Safe beside other workers: the slower one saves nothing. */
  async run(): Promise<void> {
    const round = await this.plan.run();
    if (round === null) return;
    // Most rounds change nothing, and need no write transaction.
    if (round.moves.length === 0 && (await this.changesIn(this.database.read, round)).length === 0) return;
    try {
      await this.database.write((tx) => this.save(tx, round));
    } catch (thrown) {
      if (!(thrown instanceof Overtaken) && !isUniqueViolation(thrown)) throw thrown;
    }
  }

  private async save(tx: Transaction, round: Round): Promise<void> {
    const open = new Map(round.open.map((incident) => [incident.key, incident]));
    const statuses = new Map(round.statuses);
    for (const move of round.moves) {
      const known = open.get(move.key);
      const incident = known ?? (await this.openFor(tx, move, round.now));
      if (!known) statuses.set(move.key, move.assessment);
      open.set(move.key, incident);
      await this.members.move(
        tx,
        move.alerts.map(({ id }) => id),
        incident.id,
      );
    }
    const changes = await this.changesIn(tx, { ...round, open: [...open.values()], statuses });
    const openings = changes.filter(({ notice }) => notice === 'open').map(({ after }) => after);
    for (const { before, after, notice } of changes) {
      const isDue = notice === 'open' || after.state === 'resolved';
      const saved = { ...(isDue ? await this.complete.run(tx, after, round.now) : after), version: before.version + 1 };
      if (!(await this.incidents.update(tx, saved, before.version))) throw new Overtaken(before.key);
      await this.notices.run(
        tx,
        notice,
        before,
        saved,
        round.now,
        notice === 'resolve' ? closingOf(after, openings, round) : {},
      );
    }
  }

  private async openFor(tx: Transaction, { key, alerts, assessment }: AlertTransfer, now: Instant): Promise<Incident> {
    const last = await this.incidents.lastNotified(tx, key);
    const incident: Incident = {
      ...BLANK,
      id: randomUUIDv7(),
      key,
      openKey: key,
      state: 'open',
      severity: alerts[0].severity,
      assessment,
      ...ownerOf(key, alerts[0]),
      since: sinceOf(alerts) ?? alerts[0].since,
      openedAt: now,
      changedAt: now,
      waiting: beginWaiting(assessment, alerts, now),
      ticket: last?.resolvedAt && mayReopen(last.resolvedAt, now) ? last.ticket : null,
    };
    await this.incidents.insert(tx, incident);
    return incident;
  }

  private async changesIn(session: Session, round: Round): Promise<Change[]> {
    const tallies = Map.groupBy(await this.members.tallies(session), ({ incidentId }) => incidentId);
    const successors = successorsIn(round, tallies);
    const uptimeMs = isInFuture(this.startedAt, round.now) ? Infinity : Math.max(0, round.now - this.startedAt);
    const changes: Change[] = [];
    for (const before of round.open) {
      const own = tallies.get(before.id) ?? [];
      const skipsGracePeriod = successors.has(before.key) || own.some(({ hasSetRule }) => hasSetRule);
      const isUnconfirmed = own.every(({ since }) => since === null);
      const { endsAs, remaining, isUnseen } = round.progress.get(before.key) ?? {};
      const change =
        reviewed(before, endsAs ? [] : own, round, { skipsGracePeriod, isUnconfirmed, uptimeMs }) ??
        (await this.resolved(session, before, round));
      const after = { ...change.after, assessment: { ...change.after.assessment, remaining, isUnseen } };
      if (isNew(before) || !isDeepStrictEqual(asStored(after), asStored(before))) changes.push({ ...change, after });
    }
    return changes;
  }

  private async resolved(session: Session, before: Incident, round: Round): Promise<Change> {
    const resolution = round.progress.get(before.key)?.endsAs ?? (await this.resolutionOf(session, before, round));
    const after: Incident = {
      ...before,
      // Its alerts may have ended before any round saw that its cause is over.
      assessment: finalAssessment(before, round.now),
      waiting: before.waiting && { ...before.waiting, timers: [], longest: null },
      state: 'resolved',
      openKey: null,
      resolvedAt: round.now,
      resolution,
    };
    return { before, after, notice: before.notified === null ? null : 'resolve' };
  }

  private async resolutionOf(
    session: Session,
    { id, clusterId, clearedAt }: Incident,
    { moves }: Round,
  ): Promise<IncidentResolution> {
    const hasLostAlerts = moves.some(({ alerts }) => alerts.some(({ incidentId }) => incidentId === id));
    if (hasLostAlerts) return clearedAt === null ? 'merged' : 'healthy';
    // One of many clusters may have been off-boarded meanwhile.
    if (clusterId === null && clearedAt !== null && (await this.members.hasHealthyAlert(session, id))) return 'healthy';
    return (await this.members.lastResolved(session, id))?.resolution ?? 'gone';
  }
}

/** Without the fields that are undefined, which JSON does not keep. */
const asStored = (incident: Incident): unknown => JSON.parse(JSON.stringify(incident));

const ownerOf = (
  key: string,
  { customerId, clusterId, arbiterId }: Alert,
): Pick<Incident, 'customerId' | 'clusterId' | 'arbiterId'> => {
  const nobody = { customerId: null, clusterId: null, arbiterId: null };
  if (isAboutUmpire(key)) return nobody;
  if ([KEYS.arbiter, KEYS.arbiterLine].some((of) => key === of(arbiterId ?? ''))) return { ...nobody, arbiterId };
  if ([KEYS.site, KEYS.siteLine].some((of) => key === of(customerId ?? ''))) return { ...nobody, customerId };
  return { customerId, clusterId, arbiterId };
};

/**
 * How the last notice of an incident is sent beside the first ones of others. It must not arrive after them. If it says only that one of
 * them takes over, people need not read it.
 */
const closingOf = (incident: Incident, openings: readonly Incident[], { moves }: Round): Sending => {
  const { id, customerId, resolution, outages } = incident;
  const next = openings.filter((other) => customerId !== null && other.customerId === customerId);
  const takesOver = ({ key }: Incident): boolean =>
    moves.some((move) => move.key === key && move.alerts.some(({ incidentId }) => incidentId === id));
  const hasNews = resolution !== 'merged' || isAboutQuorum(incident) || Boolean(outages);
  return next.length === 0 ? {} : { urgency: FIRST, onlyEndsAlarm: !hasNews && next.some(takesOver) };
};

/** The keys of the incidents that take over from one that is merged, and that people know of. They were told that it continues. */
const successorsIn = ({ open, moves, progress }: Round, tallies: ReadonlyMap<string, unknown>): ReadonlySet<string> => {
  const isMerged = ({ id, key, clearedAt }: Incident): boolean =>
    progress.get(key)?.endsAs === 'merged' || (clearedAt === null && !tallies.has(id));
  const merged = open.filter((incident) => incident.notified !== null && isMerged(incident));
  const ids = new Set<string | null>(merged.map(({ id }) => id));
  return new Set(
    moves.filter(({ alerts }) => alerts.some(({ incidentId }) => ids.has(incidentId))).map(({ key }) => key),
  );
};

/** @returns null if it has no open alert left */
const reviewed = (before: Incident, tallies: readonly Tally[], round: Round, urgency: Urgency): Change | null => {
  const { statuses, moves, now } = round;
  if (tallies.length === 0) return null;
  const status = statuses.get(before.key) ?? 'unknown';
  const severity = severityOf(before, tallies, status);
  const isAboutShortBreaks =
    isNew(before) && moves.some(({ key, alerts }) => key === before.key && alerts.every(warnsOfShortBreaks));
  const { incident, notice } = reviewIncident(before, { status, severity, isAboutShortBreaks, ...urgency }, now);
  const affected = isForCustomers(incident) ? tallies.filter((part) => isAffected(part, incident)) : [];
  const lasting = affected.filter((part) => hasLasted(part, now));
  const joined = lasting.flatMap(({ customerId }) => customerId ?? []);
  const notifiedCustomerIds = [...new Set([...before.notifiedCustomerIds, ...joined])];
  return { before, after: { ...incident, notifiedCustomerIds }, notice };
};

/** Whether customers may now be told of their part in it. Without the tunnel server their votes are fine, and they can do nothing. */
const isForCustomers = ({ key, customerId, notified, clearedAt }: Incident): boolean =>
  customerId === null && key !== KEYS.tunnels && clearedAt === null && notified !== null && !notified.isForProviderOnly;

/** An alert stays in the incident of an arbiter for a while after its own qnetd works again. A wrong clock shows in no qnetd's state. */
const isAffected = ({ hasFailedQnetd }: Tally, { key, arbiterId, assessment }: Incident): boolean =>
  key !== KEYS.arbiter(arbiterId ?? '') ||
  hasFailedQnetd ||
  assessment.causes.some(({ code }) => code === 'arbiter_clock_wrong');
