import { z } from 'zod';
import { LANGUAGES } from '../kernel/language.ts';
import { mailAddress } from '../kernel/mail-text.ts';
import { CHOSEN_EVENTS } from '../kernel/notice.ts';
import { iso } from '../kernel/time.ts';
import { named } from '../inventory/hosts/hosts.schema.ts';
import { pageOf, resource, time, uuid, pageQuery } from '../platform/http/schemas.ts';
import type { MailRecipient } from './mail-recipient.entity.ts';
import { chosenEvents, lastFailure, monthlyTest } from './webhooks.schema.ts';
import { valuesAsShown } from '../audit/rules/values.ts';
import { by } from '../platform/http/filters.ts';

const mailedEvents = chosenEvents.refine(
  (events) => !events.includes('audit.events'),
  'only a webhook can take the audit log',
);

export const newMailRecipient = z
  .strictObject({
    address: named(mailAddress, 'name@domain.example'),
    customerId: uuid.optional().describe('Only notices about this customer. Default: notices about all customers.'),
    events: mailedEvents
      .optional()
      .describe('Default: `incident.*`, `report.ready` and `audit.damaged`. Others are sent only if you name them.'),
    language: z.enum(LANGUAGES).optional().describe('Of mails about incidents. Default: English.'),
    monthlyTest: monthlyTest.optional(),
  })
  .meta({ id: 'NewMailRecipient' });
export type NewMailRecipient = z.output<typeof newMailRecipient>;

export const mailRecipientChange = z
  .strictObject({
    events: mailedEvents.nullable().describe('null: the default.'),
    language: z.enum(LANGUAGES),
    monthlyTest,
  })
  .partial()
  .meta({ id: 'MailRecipientChange' });
export type MailRecipientChange = z.output<typeof mailRecipientChange>;

export const mailRecipientSchema = resource('MailRecipient', {
  id: uuid,
  address: z.string(),
  customerId: uuid.nullable(),
  events: z.array(z.enum(CHOSEN_EVENTS)).nullable(),
  language: z.enum(LANGUAGES),
  monthlyTest,
  lastFailure,
  version: z.int(),
  createdAt: time,
});
export const mailRecipientQuery = pageQuery.extend({ ...by.customer });
export const mailRecipientPageSchema = pageOf(mailRecipientSchema);

export const presentMailRecipient = (recipient: MailRecipient) => ({
  ...recipient,
  language: recipient.language ?? 'en',
  createdAt: iso(recipient.createdAt),
});

export const recipientValues = valuesAsShown(mailRecipientSchema, presentMailRecipient);
