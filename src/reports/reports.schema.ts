import { z } from 'zod';
import { FILE_FORMATS, FRAMEWORKS, ORDERED_KINDS, REPORT_LANGUAGES } from './rules/report-kind.ts';
import { warning } from '../kernel/finding.ts';
import { iso, isoOrNull } from '../kernel/time.ts';
import { findingSchema, pageOf, pageQuery, resource, time, uuid } from '../platform/http/schemas.ts';
import type { FinishedReport, Report } from './report.entity.ts';
import { by } from '../platform/http/filters.ts';

const kind = z.enum(ORDERED_KINDS);
const format = z.enum(FILE_FORMATS);
const state = z.enum(['queued', 'running', 'done', 'failed']);

export const reportOptions = {
  kind: kind.describe('`audit`: one archive with all reports and the audit log. It also needs the scope `read`.'),
  format: format.optional().describe('By default `pdf`. The kind `audit` is always `zip`.'),
  language: z.enum(REPORT_LANGUAGES).default('en'),
  frameworks: z
    .array(z.enum(FRAMEWORKS))
    .max(FRAMEWORKS.length)
    .refine((all) => new Set(all).size === all.length, 'names a framework twice')
    .default([])
    .describe('Adds a table of the requirements for which the report can serve as evidence.'),
};

export const newReport = z
  .strictObject({
    ...reportOptions,
    customerId: uuid.optional().describe('Only this customer. Default: all customers.'),
    period: z
      .string()
      .optional()
      .describe(
        'In UTC: `2026`, `2026-Q4`, `2026-11`, or the first and last day, as in `2026-11-05..2026-11-20`. If it is not over, it ends now.',
      ),
    from: time.optional().describe('With `to`, instead of `period`.'),
    to: time.optional().describe('Exclusive. Not in the future, and at most 366 days after `from`.'),
  })
  .meta({
    example: { kind: 'availability', format: 'pdf', period: '2026-10' },
  })
  .meta({ id: 'NewReport' });
export type NewReport = z.output<typeof newReport>;

export const fileQuery = z.strictObject({
  disposition: z.enum(['attachment', 'inline']).default('attachment').describe('`inline`: a browser shows the file.'),
});

export const reportQuery = pageQuery.extend({
  ...by.customer,
  ...by.state(state),
  ...by.period,
  kind: kind.optional(),
  scheduleId: uuid.optional(),
});

export const reportSchema = resource('Report', {
  id: uuid,
  kind,
  format,
  language: z.enum(REPORT_LANGUAGES),
  frameworks: z.array(z.enum(FRAMEWORKS)),
  customerId: uuid.nullable().describe('null: all customers.'),
  from: time,
  to: time,
  timeZone: z.string().describe('In which the days of the period count: that of its schedule, or UTC.'),
  state,
  finding: findingSchema.nullable().describe('Why the report failed.'),
  warning: findingSchema.nullable().describe('Why a scheduled report has reached nobody so far.'),
  fileName: z.string(),
  bytes: z.int().nullable().describe('The size of the file; null until it is done.'),
  sha256: z.string().nullable().describe('Hexadecimal hash of the file.'),
  scheduleId: uuid.nullable().describe('The schedule that created the report.'),
  version: z.int(),
  createdAt: time,
  endedAt: time.nullable(),
});
export const reportCustomerPageSchema = pageOf(resource('ReportCustomer', { id: uuid, name: z.string() }));
export const reportPageSchema = pageOf(reportSchema);

const checkpoint = z.object({
  text: z.string().describe('A signed note.'),
  size: z.int(),
  rootHash: z.string(),
});

export const signatureSchema = resource('ReportSignature', {
  reportId: uuid,
  fileName: z.string(),
  sha256: z.string(),
  algorithm: z.literal('Ed25519'),
  keyId: z.string(),
  publicKey: z.string().describe('The key of the audit log: SubjectPublicKeyInfo in PEM.'),
  signature: z.string().describe('Signature of the file in base64.'),
  checkpoint: checkpoint.nullable().describe('The state of the audit log on which the report is based.'),
});

export const presentReport = ({ byteCount, undelivered: reason, ...report }: Report) => ({
  ...report,
  warning: reason ? warning('report_undelivered', report.id, { reason }) : null,
  from: iso(report.from),
  to: iso(report.to),
  bytes: byteCount,
  createdAt: iso(report.createdAt),
  endedAt: isoOrNull(report.endedAt),
});

export const presentSignature = ({ id, fileName, sha256, signature, checkpoint: from }: FinishedReport) => ({
  reportId: id,
  fileName,
  sha256,
  algorithm: 'Ed25519',
  ...signature,
  checkpoint: from,
});
