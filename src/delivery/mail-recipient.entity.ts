import type { Language } from '../kernel/language.ts';
import { flag, table, word, type Row } from '../platform/database/table.ts';
import { SUBSCRIBER_COLUMNS } from './subscriber.entity.ts';

export const MailRecipient = table('mail_recipients', {
  ...SUBSCRIBER_COLUMNS,
  address: word(),
  /** Of mails about incidents; null: English. */
  language: word<Language>().nullable(),
  /** A customer's token has added it, so all its mail counts against that customer's limit. */
  byCustomer: flag().default(false),
});
export type MailRecipient = Row<typeof MailRecipient>;
