import { buffer } from 'node:stream/consumers';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { iso, type Instant } from '../kernel/time.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { EnqueueNotice } from '../delivery/enqueue-notice.ts';
import type { Transaction } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { NoticeAttachments, type Attachment } from '../delivery/notice-attachments.ts';
import { localPeriod, writtenDays } from './rules/formats.ts';
import { ARCHIVE_WORDS } from './rules/words/archive.ts';
import { wordsIn, type Words } from './rules/words/words.ts';
import type { Notice } from '../kernel/notice.ts';
import type { Report, ReportSchedule } from './report.entity.ts';
import { channelsOf, ReportReach } from './report-reach.ts';
import { ReportsStore } from './reports.store.ts';
import { ReportSchedulesStore } from './report-schedules.store.ts';
import type { Body, Brief } from './rules/document.ts';
import { MEDIA_TYPES } from './rules/report-kind.ts';
import { presentSignature } from './reports.schema.ts';
import { Reports } from './reports.ts';

export type EndedReport = Report & { readonly endedAt: Instant };

type Content = Pick<Body, 'brief' | 'caveat'>;

/** Many mail servers refuse larger messages, which grow by a third through encoding. */
const MAX_ATTACHED_BYTES = 5 * 1024 * 1024;

/** Attaches a report and its signature to its mail. The file is read only when the mail is sent, so the outbox holds no copy. */
@Injectable()
export class AttachReport implements OnModuleInit {
  constructor(
    private readonly attachments: NoticeAttachments,
    private readonly reports: Reports,
  ) {}

  onModuleInit(): void {
    this.attachments.provide('report.ready', (data) => this.of(String(data['reportId'])));
  }

  /** @returns nothing if the report is too large or was deleted */
  private async of(id: string): Promise<readonly Attachment[]> {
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
}

/** Delivers a scheduled report, or says why it failed. Users fetch the reports that they requested themselves. */
@Injectable()
export class SendReportNotice {
  constructor(
    private readonly schedules: ReportSchedulesStore,
    private readonly customers: CustomersStore,
    private readonly outbox: EnqueueNotice,
    private readonly reach: ReportReach,
    private readonly reports: ReportsStore,
  ) {}

  async run(tx: Transaction, report: EndedReport, content: Content = {}): Promise<void> {
    const { scheduleId, customerId } = report;
    const schedule = scheduleId === null ? null : await this.schedules.find(tx, EVERYTHING, scheduleId);
    if (!schedule) return;
    if (report.state === 'done') {
      const obstacle = await this.reach.obstacleTo(tx, schedule, customerId);
      if (obstacle && obstacle !== 'no-channel') await this.tellProvider(tx, report, schedule);
      await this.reports.noteUndelivered(tx, report.id, obstacle ?? 'pending');
    }
    await this.outbox.run(tx, {
      ...(await this.noticeAbout(tx, report, content)),
      isForCustomerOnly: schedule.forEachCustomer && report.state === 'done',
      channels: channelsOf(schedule),
    });
  }

  /** Says that a report has no receiver. Sends one message for the whole run of a schedule, on every channel. */
  private async tellProvider(tx: Transaction, report: EndedReport, schedule: ReportSchedule): Promise<void> {
    if (await this.reports.hasUnsent(tx, schedule.id, report.to)) return;
    const finding = await this.reach.warningOf(tx, schedule);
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
