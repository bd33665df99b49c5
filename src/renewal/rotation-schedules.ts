import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { appliesTo } from '../inventory/maintenance/rules/window.ts';
import { FindSubject } from '../inventory/maintenance/find-subject.ts';
import { MaintenanceStore } from '../inventory/maintenance/maintenance.store.ts';
import { findFromEarlierAttempt, type Caller } from '../kernel/caller.ts';
import { requireMatch, requireWritten } from '../kernel/expected-version.ts';
import { invalid, notFound } from '../kernel/refusal.ts';
import { opensWithinAYear, type OpenHours } from '../kernel/schedule.ts';
import { Clock, DAY_MS, plus } from '../kernel/time.ts';
import { readSchedule } from '../platform/clock/cron.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { createOnce, type Created } from '../platform/database/create-once.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { RenewalsStore } from './renewals.store.ts';
import { RotationSchedulesStore, type RotationSchedule, type ScheduledTarget } from './rotation-schedules.store.ts';
import { scheduleValues, type NewSchedule } from './rotation-schedules.schema.ts';
import type { Hours } from './rules/begin.ts';
import { authorIn, reasonFor } from '../kernel/own-words.ts';

/** Nothing is planned further ahead. */
const AHEAD_MS = 400 * DAY_MS;

/** When automatic rotations may begin. */
@Injectable()
export class RotationSchedules {
  constructor(
    private readonly database: Database,
    private readonly schedules: RotationSchedulesStore,
    private readonly renewals: RenewalsStore,
    private readonly windows: MaintenanceStore,
    private readonly findSubject: FindSubject,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /**
   * @param replacedIds schedules that the caller deletes next, and that this one may therefore resemble
   * @throws a problem: 400 with findings for a schedule that is invalid or never opens, 404 for a subject outside the caller's scope
   */
  async create(
    caller: Caller,
    asked: NewSchedule,
    replacedIds: readonly string[] = [],
  ): Promise<Created<RotationSchedule>> {
    this.requireOpening(asked);
    return this.database.write(async (tx) => {
      const before = await findFromEarlierAttempt(caller, (scope, id) => this.schedules.find(tx, scope, id));
      if (before) return { ...before, isNew: true };
      const createdAt = this.clock.now();
      const { cron, timeZone, durationMinutes, reason } = asked;
      const schedule: RotationSchedule = {
        id: caller.newResourceId ?? randomUUIDv7(),
        ...(await this.findSubject.run(tx, caller, asked)),
        cron,
        timeZone,
        durationMinutes,
        reason,
        ...authorIn(caller.scope),
        version: 1,
        createdAt,
      };
      return createOnce(tx, {
        noun: 'rotation schedule',
        twins: async () => (await this.schedules.twinsOf(tx, schedule)).filter(({ id }) => !replacedIds.includes(id)),
        asked: { reason },
        settingsOf: (twin) => ({ reason: reasonFor(caller.scope, twin) }),
        insert: () => this.insert(tx, caller, schedule),
      });
    });
  }

  private async insert(tx: Transaction, caller: Caller, schedule: RotationSchedule): Promise<RotationSchedule> {
    await this.schedules.insert(tx, schedule);
    await this.record(tx, caller, 'created', schedule);
    await this.renewals.recheckSchedule(tx, schedule, schedule.createdAt);
    return schedule;
  }

  /** @throws a problem: 404, 412 and 428 as for every DELETE */
  async delete(caller: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      const schedule = await this.schedules.find(tx, caller.scope, id);
      if (!schedule) throw notFound('rotation schedule');
      requireMatch(ifMatch, schedule.version);
      requireWritten(await this.schedules.delete(tx, schedule));
      await this.record(tx, caller, 'deleted', schedule);
      await this.renewals.recheckSchedule(tx, schedule, this.clock.now());
    });
  }

  private record(
    tx: Transaction,
    { actor }: Caller,
    what: 'created' | 'deleted',
    schedule: RotationSchedule,
  ): Promise<void> {
    const { id: scheduleId, customerId, clusterId, arbiterId, cron, timeZone, durationMinutes } = schedule;
    const data = { scheduleId, clusterId, arbiterId, cron, timeZone, durationMinutes };
    const values = what === 'created' ? scheduleValues(null, schedule) : scheduleValues(schedule, null);
    return this.audit.record(tx, actor, customerId, { kind: `rotation-schedule.${what}`, data, values });
  }

  /** Schedules and maintenance windows together. A cluster's own and its customer's windows can allow a renewal, but not its arbiter's. */
  async hoursOf(session: Session, subject: ScheduledTarget): Promise<Hours> {
    const now = this.clock.now();
    const isCluster = 'clusterId' in subject;
    const schedules = await this.schedules.inForce(session, subject);
    const windows = await this.windows.over(session, subject, { from: now, to: plus(now, AHEAD_MS) });
    return {
      schedules: schedules.flatMap(openHours),
      windows: windows.filter(({ arbiterId, allowsRenewals }) => allowsRenewals && (arbiterId === null) === isCluster),
      otherWork: windows.filter(({ allowsRenewals }) => !allowsRenewals),
    };
  }

  /** A qnetd is restarted for its renewal, so it also waits for the work on each of its clusters. */
  async hoursOfQnetd(session: Session, subject: ScheduledTarget, clusters: readonly Cluster[]): Promise<Hours> {
    const { otherWork = [], ...hours } = await this.hoursOf(session, subject);
    const open = await this.windows.openAt(session, this.clock.now());
    const ofClusters = open.filter(
      (window) => !window.allowsRenewals && clusters.some((one) => appliesTo(window, { ...one, clusterId: one.id })),
    );
    return { ...hours, otherWork: [...otherWork, ...ofClusters] };
  }

  requireOpening(asked: NewSchedule): void {
    const read = readSchedule(asked);
    const opens = read.ok ? opensWithinAYear(read.value, this.clock.now()) : read;
    if (!opens.ok) throw invalid(opens.findings).atField();
  }
}

const openHours = (schedule: RotationSchedule): OpenHours[] => {
  const read = readSchedule(schedule);
  return read.ok ? [{ recurrence: read.value, durationMinutes: schedule.durationMinutes }] : [];
};
