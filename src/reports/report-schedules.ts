import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { findFromEarlierAttempt, ownerFor, type Caller } from '../kernel/caller.ts';
import { requireMatch, requireWritten } from '../kernel/expected-version.ts';
import type { Result } from '../kernel/finding.ts';
import { conflict, invalid, notFound } from '../kernel/refusal.ts';
import { isAtMostDaily, opensWithinAYear, type Recurrence } from '../kernel/schedule.ts';
import { Clock, MINUTE_MS, plus } from '../kernel/time.ts';
import { readRecurrence } from '../platform/clock/cron.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { alreadyExists, createOnce, lockCreation, type Created } from '../platform/database/create-once.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { formatFor } from './archive/check-request.ts';
import type { ReportSchedule } from './report.entity.ts';
import {
  presentReportSchedule,
  reportScheduleValues,
  type NewReportSchedule,
  type ReportScheduleChange,
} from './report-schedules.schema.ts';
import { ReportSchedulesStore } from './report-schedules.store.ts';
import { Reports } from './reports.ts';
import { lastPeriod, USUAL_CRON } from './rules/periods.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';

const BATCH = 100;
/** For a customer's token. Each schedule makes a file and mails it, also to the provider's recipients. */
const MAX_PER_CUSTOMER = 20;

@Injectable()
export class ReportSchedules {
  constructor(
    private readonly database: Database,
    private readonly schedules: ReportSchedulesStore,
    private readonly reports: Reports,
    private readonly customers: CustomersStore,
    private readonly audit: AuditStore,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  /** @throws Refusal when there is no such schedule within the caller's scope */
  async get({ scope }: Caller, id: string, session: Session = this.database.read): Promise<ReportSchedule> {
    const schedule = await this.schedules.find(session, scope, id);
    if (!schedule) throw notFound('report schedule');
    return schedule;
  }

  /**
   * @param replacedIds schedules that the caller deletes next, and that this one may therefore resemble
   * @throws Refusal for an invalid schedule, one without a date in the next year, or an unknown customer
   */
  async create(
    caller: Caller,
    asked: NewReportSchedule,
    replacedIds: readonly string[] = [],
  ): Promise<Created<ReportSchedule>> {
    const { customerId: _, deliver, ...options } = asked;
    const { recurrence, cron, format, customerId } = this.check(caller, asked);
    const createdAt = this.clock.now();
    return this.database.write(async (tx) => {
      const before = await findFromEarlierAttempt(caller, (scope, id) => this.schedules.find(tx, scope, id));
      if (before) return { ...before, isNew: true };
      if (customerId !== null && !(await this.customers.find(tx, caller.scope, customerId))) throw notFound('customer');
      const schedule: ReportSchedule = {
        id: caller.newResourceId ?? randomUUIDv7(),
        ...options,
        cron,
        format,
        customerId,
        ...channelsOf(deliver),
        nextAt: recurrence.next(createdAt),
        version: 1,
        createdAt,
      };
      const { timeZone, frameworks, provider } = options;
      return createOnce(tx, {
        noun: 'report schedule',
        twins: async () => (await this.schedules.twinsOf(tx, schedule)).filter(({ id }) => !replacedIds.includes(id)),
        asked: { cron, timeZone, frameworks, provider, deliver },
        settingsOf: presentReportSchedule,
        insert: () => this.insert(tx, caller, schedule),
      });
    });
  }

  /** @throws Refusal for an invalid schedule, or one without a date in the next year */
  check(caller: Caller, { customerId: asked, ...options }: NewReportSchedule) {
    const { cron = USUAL_CRON[options.covers], timeZone } = options;
    const recurrence = requireRecurrence(readRecurrence({ cron, timeZone }));
    requireRecurrence(opensWithinAYear(recurrence, this.clock.now()));
    const format = formatFor(caller, options);
    const customerId = ownerFor(caller, asked);
    if (options.forEachCustomer && customerId !== null)
      throw invalid('invalid_request', {
        detail: 'Choose either one customer, or a report for each customer.',
      }).atField('forEachCustomer');
    if (options.provider !== undefined && caller.scope.kind !== 'all')
      throw invalid('invalid_request', { detail: 'provider needs a token for all customers.' });
    if (caller.scope.kind !== 'all' && !isAtMostDaily(cron))
      throw invalid('report_schedule_too_frequent').atField('cron');
    return { recurrence, cron, format, customerId };
  }

  /** @throws Refusal as `check` does, and if another schedule makes the same files */
  change(
    caller: Caller,
    id: string,
    ifMatch: string | undefined,
    change: ReportScheduleChange,
  ): Promise<ReportSchedule> {
    return this.database.write(async (tx) => {
      await lockCreation(tx, 'report schedule');
      const before = await this.get(caller, id, tx);
      requireMatch(ifMatch, before.version);
      const asked = askedAfter(before, change);
      const { recurrence, cron, format } = this.check(caller, asked);
      const { deliver, customerId: _, ...options } = asked;
      // A report that is due must not be skipped.
      const keepsDate = cron === before.cron && asked.timeZone === before.timeZone;
      const nextAt = keepsDate ? before.nextAt : recurrence.next(this.clock.now());
      const after = {
        ...before,
        ...options,
        ...channelsOf(deliver),
        cron,
        format,
        nextAt,
        version: before.version + 1,
      };
      const twins = await this.schedules.twinsOf(tx, after);
      // Duplicates that are stored already can still be edited.
      if (twins[0] && twins.every((twin) => twin.id !== id)) throw alreadyExists('report schedule', twins[0], []);
      requireWritten(await this.schedules.update(tx, after, before.version));
      await this.record(tx, caller, 'changed', after, before);
      return after;
    });
  }

  private async insert(tx: Transaction, caller: Caller, schedule: ReportSchedule): Promise<ReportSchedule> {
    const { scope } = caller;
    if (scope.kind === 'customer' && (await this.schedules.countOf(tx, scope.customerId)) >= MAX_PER_CUSTOMER)
      throw conflict('too_many_report_schedules', { max: MAX_PER_CUSTOMER });
    await this.schedules.insert(tx, schedule);
    await this.record(tx, caller, 'created', schedule);
    return schedule;
  }

  private record(
    tx: Transaction,
    { actor }: Caller,
    what: 'created' | 'changed' | 'deleted',
    schedule: ReportSchedule,
    before: ReportSchedule | null = null,
  ): Promise<void> {
    const { id: scheduleId, customerId, kind: reportKind, format, cron, timeZone, forEachCustomer } = schedule;
    const data = { scheduleId, reportKind, format, cron, timeZone, forEachCustomer };
    const values = what === 'deleted' ? reportScheduleValues(schedule, null) : reportScheduleValues(before, schedule);
    return this.audit.record(tx, actor, customerId, { kind: `report-schedule.${what}`, data, values });
  }

  /** The name that reports give for their provider. */
  async provider(): Promise<string | null> {
    return this.config.reportsIssuer ?? this.schedules.latestProvider(this.database.read);
  }

  async delete(caller: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      const schedule = await this.get(caller, id, tx);
      requireMatch(ifMatch, schedule.version);
      requireWritten(await this.schedules.delete(tx, schedule));
      await this.record(tx, caller, 'deleted', schedule);
    });
  }

  /** Gives their next date back to schedules that skipped it while the clock was ahead. */
  async replan(): Promise<void> {
    const now = this.clock.now();
    const yielder = new EventLoopYielder();
    for (const recurring of await this.schedules.latestDates(this.database.read)) {
      await yielder.yieldIfDue();
      const recurrence = readRecurrence(recurring);
      // Another process, whose clock is a little ahead, may just have enqueued the report that is next by this one.
      const soon = recurrence.ok ? recurrence.value.next(plus(now, MINUTE_MS)) : null;
      if (soon !== null && recurring.latest > soon)
        await this.database.write((tx) => this.schedules.bringForward(tx, recurring, soon));
    }
  }

  /** Enqueues the reports that are due. After a downtime, each schedule gets one report, not one for every missed date. */
  async enqueueDue(): Promise<void> {
    const due = await this.schedules.due(this.database.read, this.clock.now(), BATCH);
    for (const schedule of due) {
      const { id: scheduleId, kind, format, language, frameworks, covers, timeZone, nextAt } = schedule;
      const now = this.clock.now();
      const recurrence = readRecurrence(schedule);
      const next = recurrence.ok ? recurrence.value.next(now) : null;
      const period = lastPeriod(covers, nextAt ?? now, timeZone);
      const request = { kind, format, language, frameworks, scheduleId, timeZone, ...period };
      await this.database.write(async (tx) => {
        if (!(await this.schedules.advance(tx, schedule, next))) return;
        const owners = schedule.forEachCustomer
          ? await this.schedules.customersFor(tx, schedule)
          : [schedule.customerId];
        const yielder = new EventLoopYielder();
        for (const customerId of owners) {
          await yielder.yieldIfDue();
          await this.reports.enqueue(tx, THE_SERVICE, { ...request, customerId });
        }
      });
    }
  }
}

const requireRecurrence = (read: Result<Recurrence>): Recurrence => {
  if (read.ok) return read.value;
  throw invalid(read.findings).atField();
};

const channelsOf = (deliver: NewReportSchedule['deliver']) => ({
  byWebhook: deliver.includes('webhook'),
  byMail: deliver.includes('mail'),
});

/** The usual time follows the period, and the format of an archive follows its kind. */
const askedAfter = (before: ReportSchedule, change: ReportScheduleChange): NewReportSchedule => {
  const { kind, language, frameworks, covers, timeZone, forEachCustomer, deliver } = presentReportSchedule(before);
  const { cron = before.cron === USUAL_CRON[covers] ? null : before.cron } = change;
  const format = [kind, change.kind].includes('audit') ? undefined : before.format;
  const kept = { kind, format, language, frameworks: [...frameworks], covers, timeZone, forEachCustomer, deliver };
  return { ...kept, ...change, cron: cron ?? undefined, customerId: before.customerId ?? undefined };
};
