import { Readable } from 'node:stream';
import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import type { Actor } from '../kernel/actor.ts';
import { findFromEarlierAttempt, ownerFor, type Caller } from '../kernel/caller.ts';
import { requireMatch, requireWritten } from '../kernel/expected-version.ts';
import { conflict, invalid, notFound } from '../kernel/refusal.ts';
import { EVERYTHING, type Scope } from '../kernel/scope.ts';
import { Clock, iso, type Instant, type Period } from '../kernel/time.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { PruneHistory } from '../votes/store/prune-history.ts';
import { formatFor } from './archive/check-request.ts';
import type { FinishedReport, Report } from './report.entity.ts';
import type { NewReport } from './reports.schema.ts';
import { ReportsStore } from './reports.store.ts';
import { reportFileName } from './rules/file-name.ts';
import { periodCalled, reportPeriod } from './rules/periods.ts';
import { localPeriod } from './rules/formats.ts';

/** For one customer, or for the MSP. The limit stops a program that requests reports in a loop. */
const MAX_UNFINISHED = 50;
/** Few, because their files are large. */
const PRUNED_AT_ONCE = 10;

type ReportRequest = Pick<
  Report,
  'kind' | 'format' | 'language' | 'frameworks' | 'customerId' | 'scheduleId' | 'timeZone'
> &
  Period;

@Injectable()
export class Reports implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly reports: ReportsStore,
    private readonly customers: CustomersStore,
    private readonly audit: AuditStore,
    private readonly history: PruneHistory,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.history.register(this.config.reportsDays, async (tx, before, limit) => {
      const deleted = await this.reports.prune(tx, before, PRUNED_AT_ONCE);
      // `limit` says that there may be more.
      return deleted === PRUNED_AT_ONCE ? limit : deleted;
    });
  }

  /** @throws Refusal when there is no such report within the scope */
  async get(scope: Scope, id: string, session: Session = this.database.read): Promise<Report> {
    const report = await this.reports.find(session, scope, id);
    if (!report) throw notFound('report');
    return report;
  }

  /** @throws Refusal also when the report has no file */
  async getFinished(scope: Scope, id: string): Promise<FinishedReport> {
    const report = await this.get(scope, id);
    const { state, run, byteCount, sha256, signature, finding } = report;
    if (state === 'failed') throw conflict('report_failed').withFindings(finding ? [finding] : []);
    if (run === null || byteCount === null || sha256 === null || signature === null)
      throw conflict('report_not_ready', { state });
    return { ...report, run, byteCount, sha256, signature };
  }

  /** Reads the file part by part, as fast as the client takes it. */
  file(report: FinishedReport): Readable {
    return Readable.from(this.parts(report), { objectMode: false });
  }

  /** @throws Refusal for an invalid period, an unknown customer, or too many unfinished reports */
  async create(caller: Caller, { customerId: asked, period: name, from, to, ...options }: NewReport): Promise<Report> {
    const period = requirePeriod({ period: name, from, to }, this.clock.now());
    const format = formatFor(caller, options);
    const customerId = ownerFor(caller, asked);
    return this.database.write(async (tx) => {
      const before = await findFromEarlierAttempt(caller, (scope, id) => this.reports.find(tx, scope, id));
      if (before) return before;
      if (customerId !== null && !(await this.customers.find(tx, caller.scope, customerId))) throw notFound('customer');
      if ((await this.reports.countUnfinished(tx, customerId)) >= MAX_UNFINISHED)
        throw conflict('too_many_reports', { max: MAX_UNFINISHED });
      const request = { ...options, format, customerId, ...period, scheduleId: null, timeZone: 'UTC' };
      return this.enqueue(tx, caller.actor, request, caller.newResourceId ?? randomUUIDv7());
    });
  }

  /** Creates a report in the caller's transaction. `WorkReports` makes its file later. */
  async enqueue(tx: Transaction, actor: Actor, request: ReportRequest, id = randomUUIDv7()): Promise<Report> {
    const { kind, format, customerId } = request;
    const customer = customerId === null ? null : await this.customers.find(tx, EVERYTHING, customerId);
    const now = this.clock.now();
    const period = localPeriod(request, request.timeZone);
    const report: Report = {
      id,
      ...request,
      state: 'queued',
      finding: null,
      fileName: reportFileName({ kind, format, customer: customer?.name ?? null, period }),
      byteCount: null,
      sha256: null,
      checkpoint: null,
      signature: null,
      askedBy: actor,
      run: null,
      attempts: 0,
      dueAt: now,
      version: 1,
      createdAt: now,
      endedAt: null,
    };
    await this.reports.insert(tx, report);
    await this.audit.record(tx, actor, customerId, { kind: 'report.requested', data: auditedReport(report) });
    return report;
  }

  /** Deletes a report with its file, and stops a run that is making it. */
  async delete({ scope, actor }: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      const report = await this.get(scope, id, tx);
      requireMatch(ifMatch, report.version);
      requireWritten(await this.reports.delete(tx, report));
      await this.audit.record(tx, actor, report.customerId, { kind: 'report.deleted', data: auditedReport(report) });
    });
  }

  private async *parts({ run, byteCount }: FinishedReport): AsyncGenerator<Buffer> {
    let sent = 0;
    for (let position = 0; sent < byteCount; position += 1) {
      const content = await this.reports.findPart(this.database.read, run, position);
      // Ends the connection before the promised length, so that the client does not take the file for complete.
      if (content === null) throw new Error('the report was deleted during the download');
      const bytes = Buffer.from(content, 'base64');
      sent += bytes.length;
      yield bytes;
    }
  }
}

const requirePeriod = (asked: Pick<NewReport, 'period' | 'from' | 'to'>, now: Instant): Period => {
  const { from, to } = asked.period === undefined ? asked : timesOf(asked.period, now);
  const isTwice = asked.period !== undefined && (asked.from ?? asked.to) !== undefined;
  if (from === undefined || to === undefined || isTwice)
    throw invalid('period_invalid', { reason: 'no-report-period' });
  const period = reportPeriod(from, to, now);
  if (!period.ok) throw invalid(period.findings).atField(asked.period === undefined ? 'to' : 'period');
  return period.value;
};

/** A period that is not over ends now. */
const timesOf = (name: string, now: Instant): { from: string; to: string } => {
  const period = periodCalled(name);
  if (!period) throw invalid('period_invalid', { reason: 'bad-name' }).atField('period');
  return { from: iso(period.from), to: iso(period.from < now && now < period.to ? now : period.to) };
};

const auditedReport = ({ id: reportId, kind: reportKind, from, to, format, scheduleId }: Report) => ({
  reportId,
  reportKind,
  from: iso(from),
  to: iso(to),
  format,
  scheduleId,
});
