import type { Finding } from '../kernel/finding.ts';
import { count, flag, id, instant, json, table, text, word, type Row } from '../platform/database/table.ts';
import type { FormatOptions } from './rules/receivers/format.ts';
import type { FormatName } from './rules/receivers/formats.ts';
import { SUBSCRIBER_COLUMNS } from './subscriber.entity.ts';

export const Webhook = table('webhooks', {
  ...SUBSCRIBER_COLUMNS,
  name: word(),
  /** null if it was lost with the key file, and between the migration of an older database and the start of the service. */
  sealedUrl: text().nullable(),
  format: word<FormatName>().default('umpire'),
  options: json<FormatOptions>().default('{}'),
  /** The key or token that the receiver requires. */
  sealedCredential: text().nullable(),
  state: word<'active' | 'disabled'>(),
  /** Why the service disabled it; null if a user did, and while it is active. */
  disabledBy: json<Finding>().nullable(),
  /** The provider has created it, so it may use addresses in `UMPIRE_WEBHOOK_ALLOW`, and no customer can see it. This never changes. */
  mayBeInside: flag(),
  sealedSecret: text(),
  /** The previous secret, which also signs until `oldSecretUntil`. */
  sealedOldSecret: text().nullable(),
  oldSecretUntil: instant().nullable(),
  /** It has received the audit log up to here. */
  nextAuditSeq: count().default(0),
  updatedAt: instant(),
});
export type Webhook = Row<typeof Webhook>;

/** The URL is empty if it cannot be decrypted, so that the webhook can still be listed, corrected and deleted. */
export type WebhookWithUrl = Webhook & { readonly url: string };

/** The URL of a webhook from a version that did not seal it. `migrations/seal-clear-urls.ts` empties this table. */
export const ClearWebhookUrl = table('clear_webhook_urls', {
  webhookId: id().primary(),
  url: text(),
});

/** Whose audit log has the events of a webhook. They name its host, so those of the provider's webhooks are not for a customer. */
export const auditOwnerOf = ({ mayBeInside, customerId }: Webhook): string | null => (mayBeInside ? null : customerId);
