import { z } from 'zod';
import { valuesAsShown } from '../audit/rules/values.ts';
import { iso, isoOrNull } from '../kernel/time.ts';
import { by } from '../platform/http/filters.ts';
import { findingSchema, label, pageOf, pageQuery, resource, time, uuid } from '../platform/http/schemas.ts';
import type { ReportSchedule } from './report.entity.ts';
import { reportOptions } from './reports.schema.ts';
import { COVERED } from './rules/periods.ts';
import { FILE_FORMATS, FRAMEWORKS, REPORT_LANGUAGES } from './rules/report-kind.ts';

const fields = {
  covers: z.enum(COVERED).describe('The last complete day, week (from Monday) or month in `timeZone`.'),
  cron: z
    .string()
    .describe(
      'Minute, hour, day of the month, month and day of the week. `0 6 1 * *`: at 06:00 on the first of every month.',
    ),
  timeZone: z.string().describe('An IANA time zone, such as Europe/Paris.'),
};

const deliver = z
  .array(z.enum(['webhook', 'mail']))
  .refine((channels) => new Set(channels).size === channels.length, 'names a channel twice')
  .describe(
    'Who gets the report: webhooks that subscribe to `report.ready`, and mail recipients with the file attached.',
  );

const forEachCustomer = z
  .boolean()
  .describe(
    'One report for each customer with an onboarded cluster, sent only to that customer’s own recipients. Skips customers who have their own schedule of this kind and period.',
  );

export const newReportSchedule = z
  .strictObject({
    ...reportOptions,
    customerId: uuid.optional().describe('Only this customer. Default: all customers.'),
    ...fields,
    cron: fields.cron.optional().describe(`${fields.cron.description} Default: at 06:00 after each period.`),
    deliver: deliver.default([]),
    forEachCustomer: forEachCustomer.default(false),
    provider: label
      .optional()
      .describe(
        'Your company’s name, for all reports. The setting `UMPIRE_REPORTS_ISSUER` outranks it. Not for a customer’s token.',
      ),
  })
  .meta({ id: 'NewReportSchedule' });
export type NewReportSchedule = z.output<typeof newReportSchedule>;

export const reportScheduleChange = z
  .strictObject({
    ...reportOptions,
    language: reportOptions.language.unwrap(),
    frameworks: reportOptions.frameworks.unwrap(),
    ...fields,
    cron: fields.cron.nullable().describe('null: the default, which follows `covers`.'),
    deliver,
  })
  .partial()
  .meta({ id: 'ReportScheduleChange', example: { covers: 'week' } });
export type ReportScheduleChange = z.output<typeof reportScheduleChange>;

export const reportScheduleQuery = pageQuery.extend(by.customer);

export const reportScheduleSchema = resource('ReportSchedule', {
  id: uuid,
  customerId: uuid.nullable(),
  kind: reportOptions.kind,
  format: z.enum(FILE_FORMATS),
  language: z.enum(REPORT_LANGUAGES),
  frameworks: z.array(z.enum(FRAMEWORKS)),
  ...fields,
  deliver,
  forEachCustomer,
  warning: findingSchema.nullable().describe('Why its next report will reach nobody, or its last one did not.'),
  nextAt: time.nullable().describe('When the next report is created.'),
  version: z.int(),
  createdAt: time,
});
export const reportSchedulePageSchema = pageOf(reportScheduleSchema, {
  provider: z.string().nullable().describe('The name that the reports give for their provider.'),
});

export const presentReportSchedule = ({ byWebhook, byMail, nextAt, createdAt, ...schedule }: ReportSchedule) => ({
  ...schedule,
  deliver: [...(byWebhook ? ['webhook' as const] : []), ...(byMail ? ['mail' as const] : [])],
  nextAt: isoOrNull(nextAt),
  createdAt: iso(createdAt),
});

export const reportScheduleValues = valuesAsShown(reportScheduleSchema, presentReportSchedule);
