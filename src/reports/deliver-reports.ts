import { buffer } from 'node:stream/consumers';
import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { CustomersStore } from '../customers/customers.store.ts';
import { DeliveryOutcomes } from '../delivery/delivery-outcomes.ts';
import { EnqueueNotice } from '../delivery/enqueue-notice.ts';
import { NoticeAttachments, type Attachment } from '../delivery/notice-attachments.ts';
import { warning, type Finding } from '../kernel/finding.ts';
import type { Undelivered } from '../kernel/findings/reports.ts';
import type { Notice } from '../kernel/notice.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { iso, type Instant } from '../kernel/time.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { presentReportSchedule } from './report-schedules.schema.ts';
import { ReportSchedulesStore } from './report-schedules.store.ts';
import type { ReportSchedule, Report } from './report.entity.ts';
import { presentSignature } from './reports.schema.ts';
import { ReportsStore } from './reports.store.ts';
import { Reports } from './reports.ts';
import type { Body, Brief } from './rules/document.ts';
import { localPeriod, writtenDays } from './rules/formats.ts';
import { MEDIA_TYPES } from './rules/report-kind.ts';
import { ARCHIVE_WORDS } from './rules/words/archive.ts';
import { wordsIn, type Words } from './rules/words/words.ts';

type EndedReport = Report & { readonly endedAt: Instant };

type Content = Pick<Body, 'brief' | 'caveat'>;

/** Many mail servers refuse larger messages, which grow by a third through encoding. */
const MAX_ATTACHED_BYTES = 5 * 1024 * 1024;

/** Delivers scheduled reports, and tells whether they reach anybody. Users fetch the reports that they requested themselves. */
@Injectable()
export class DeliverReports implements OnModuleInit {
  constructor(
    private readonly schedules: ReportSchedulesStore,
    private readonly customers: CustomersStore,
    private readonly outbox: EnqueueNotice,
    private readonly store: ReportsStore,
    private readonly attachments: NoticeAttachments,
    private readonly reports: Reports,
    private readonly outcomes: DeliveryOutcomes,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  onModuleInit(): void {
    this.outcomes.follow('report.ready', (tx, data, hasArrived) =>
      this.store.noteDelivery(tx, String(data['reportId']), hasArrived),
    );
    this.attachments.provide('report.ready', (data) => this.attachmentsOf(String(data['reportId'])));
  }

  /** Delivers a report that has ended, or says why it failed. */
  async send(tx: Transaction, report: EndedReport, content: Content = {}): Promise<void> {
    const { scheduleId, customerId } = report;
    const schedule = scheduleId === null ? null : await this.schedules.find(tx, EVERYTHING, scheduleId);
    if (!schedule) return;
    if (report.state === 'done') {
      const obstacle = await this.obstacleTo(tx, schedule, customerId);
      if (obstacle && obstacle !== 'no-channel') await this.tellProvider(tx, report, schedule);
      await this.store.noteUndelivered(tx, report.id, obstacle ?? 'pending');
    }
    await this.outbox.run(tx, {
      ...(await this.noticeAbout(tx, report, content)),
      isForCustomerOnly: schedule.forEachCustomer && report.state === 'done',
      channels: presentReportSchedule(schedule).deliver,
    });
  }

  /** Says that a report has no receiver. Sends one message for the whole run of a schedule, on every channel. */
  private async tellProvider(tx: Transaction, report: EndedReport, schedule: ReportSchedule): Promise<void> {
    if (await this.store.hasUnsent(tx, schedule.id, report.to)) return;
    const finding = await this.warningOf(tx, schedule);
    const notice = await this.noticeAbout(tx, { ...report, customerId: schedule.customerId, finding }, {});
    await this.outbox.run(tx, { ...notice, isForProviderOnly: true });
  }

  private async noticeAbout(tx: Transaction, report: EndedReport, content: Content): Promise<Notice> {
    const { id: reportId, scheduleId, customerId, kind, format, from, to, endedAt: occurredAt } = report;
    const customer = customerId === null ? null : await this.customers.find(tx, EVERYTHING, customerId);
    const { data, ...notice } = noticeOf(report, customer?.name ?? null, content);
    return {
      ...notice,
      customerId,
      occurredAt,
      page: '/reports',
      data: { reportId, scheduleId, customerId, kind, format, from: iso(from), to: iso(to), ...data },
    };
  }

  /** The report and its signature, unless it is too large or was deleted. They are read when the mail is sent, so the outbox holds no copy. */
  private async attachmentsOf(id: string): Promise<readonly Attachment[]> {
    const report = await this.reports.getFinished(EVERYTHING, id).catch(() => null);
    if (report === null || report.byteCount > MAX_ATTACHED_BYTES) return [];
    const { fileName, format } = report;
    return [
      { fileName, mediaType: MEDIA_TYPES[format], bytes: await buffer(this.reports.file(report)) },
      {
        fileName: `${fileName}.signature.json`,
        mediaType: MEDIA_TYPES.json,
        bytes: Buffer.from(JSON.stringify(presentSignature(report))),
      },
    ];
  }

  /** Why the next run of a schedule will reach nobody, or else why its last one did not. */
  async warningOf(session: Session, schedule: ReportSchedule): Promise<Finding | null> {
    const { id, forEachCustomer, customerId } = schedule;
    const obstacles: Undelivered[] = [];
    for (const owner of forEachCustomer ? await this.schedules.customersFor(session, schedule) : [customerId]) {
      const obstacle = await this.obstacleTo(session, schedule, owner);
      if (obstacle) obstacles.push(obstacle);
    }
    const [reason] = obstacles;
    if (reason)
      return warning('report_undelivered', id, { reason, ...(forEachCustomer && { customers: obstacles.length }) });
    return (await this.store.hasLastRunFailed(session, id))
      ? warning('report_undelivered', id, { reason: 'failed' })
      : null;
  }

  /** Why its report about this customer cannot be sent to anybody. */
  private async obstacleTo(
    session: Session,
    schedule: ReportSchedule,
    customerId: string | null,
  ): Promise<Undelivered | null> {
    const channels = presentReportSchedule(schedule).deliver;
    if (channels.length === 0) return 'no-channel';
    const notice = {
      event: 'report.ready',
      customerId,
      channels,
      isForCustomerOnly: schedule.forEachCustomer,
    } as const;
    const listeners = await this.outbox.listenersOf(session, notice);
    if (listeners.some(({ channel }) => channel === 'webhook' || this.config.smtp !== null)) return null;
    return schedule.byMail && this.config.smtp === null ? 'no-mail-server' : 'no-receiver';
  }
}

const noticeOf = (report: Report, customer: string | null, { brief, caveat }: Content) => {
  const { id, kind, language, state, finding } = report;
  const words = wordsIn(language);
  const { title } = kind === 'audit' ? ARCHIVE_WORDS[language] : words.kinds[kind];
  const owner = customer ?? words.everything;
  const period = localPeriod(report, report.timeZone);
  const days = writtenDays(period, language);
  const subjectOf = (topic: string): string => `${owner}: ${topic}, ${days}`;
  const text = (...lines: readonly string[]) =>
    [`${title} – ${owner}`, `${days} (${period.timeZone})`, '', ...lines, ''].join('\n');
  if (state === 'failed' || finding)
    return {
      event: 'report.failed' as const,
      data: { finding },
      subject: subjectOf(state === 'failed' ? words.mail.failed(title) : words.mail.notSent(title)),
      text:
        state === 'failed'
          ? text(words.mail.notMade, finding?.message ?? '')
          : text(finding?.message ?? '', words.mail.addReceiver),
    };
  const { fileName, byteCount: bytes, sha256, signature } = report;
  const data = { fileName, bytes, sha256, file: `/v1/reports/${id}/file`, signature };
  return {
    event: 'report.ready' as const,
    data,
    subject: subjectOf(title),
    text: text(
      ...(caveat ? [caveat, ''] : []),
      ...(brief ? linesOf(brief, words) : []),
      whereToFind(report, words),
      `SHA-256: ${sha256}`,
    ),
  };
};

const linesOf = ({ headline, figures, paragraphs }: Brief, { summary: says }: Words): string[] => [
  headline,
  '',
  ...figures.map(({ label, text }) => says.about(label, text)),
  '',
  ...paragraphs.flatMap(({ title, lines }) => [title, ...lines, '']),
];

const whereToFind = ({ byteCount, fileName }: Report, { mail }: Words): string =>
  (byteCount ?? 0) <= MAX_ATTACHED_BYTES ? mail.attached(fileName) : mail.tooLarge(fileName);
