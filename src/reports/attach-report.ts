import { buffer } from 'node:stream/consumers';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { MEDIA_TYPES } from './rules/report-kind.ts';
import { NoticeAttachments, type Attachment } from '../delivery/notice-attachments.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { presentSignature } from './reports.schema.ts';
import { Reports } from './reports.ts';

/** Many mail servers refuse larger messages, which grow by a third through encoding. */
export const MAX_ATTACHED_BYTES = 5 * 1024 * 1024;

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
