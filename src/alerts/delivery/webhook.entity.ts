import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Finding } from '../../kernel/finding.ts';
import type { Instant } from '../../kernel/time.ts';
import { flag, id, instant, json, text, word } from '../../platform/database/columns.ts';
import { Subscriber } from './subscriber.entity.ts';
import type { FormatName, FormatOptions } from './rules/receivers/format.ts';

@Entity('webhooks')
export class Webhook extends Subscriber {
  @Column(word())
  name!: string;

  /** null only between the migration of an older database and the start of the service. */
  @Column(text({ name: 'sealed_url', nullable: true }))
  sealedUrl!: string | null;

  @Column(word({ default: 'umpire' }))
  format!: FormatName;

  @Column(json({ default: '{}' }))
  options!: FormatOptions;

  /** The key or token that the receiver demands. */
  @Column(text({ name: 'sealed_credential', nullable: true }))
  sealedCredential!: string | null;

  /** Why the receiver rejected the last message; null once it accepts one. */
  @Column(json({ nullable: true }))
  rejection!: Finding | null;

  @Column(word())
  state!: 'active' | 'disabled';

  /** Why the service disabled it; null if a user did, and while it is active. */
  @Column(json({ name: 'disabled_by', nullable: true }))
  disabledBy!: Finding | null;

  /** The provider has created it, so it may use addresses in `UMPIRE_WEBHOOK_ALLOW`, and no customer can see it. This never changes. */
  @Column(flag({ name: 'may_be_inside' }))
  mayBeInside!: boolean;

  @Column(text({ name: 'sealed_secret' }))
  sealedSecret!: string;

  /** The previous secret, which also signs until `oldSecretUntil`. */
  @Column(text({ name: 'sealed_old_secret', nullable: true }))
  sealedOldSecret!: string | null;

  @Column(instant({ name: 'old_secret_until', nullable: true }))
  oldSecretUntil!: Instant | null;

  @Column(instant({ name: 'updated_at' }))
  updatedAt!: Instant;
}

/** The URL is empty if it cannot be decrypted, so that the webhook can still be listed, corrected and deleted. */
export type WebhookWithUrl = Webhook & { readonly url: string };

/** The URL of a webhook from a version that did not seal it. `SealClearUrls` empties this table. */
@Entity('clear_webhook_urls')
export class ClearWebhookUrl {
  @PrimaryColumn(id({ name: 'webhook_id' }))
  webhookId!: string;

  @Column(text())
  url!: string;
}

/** Whose audit log has the events of a webhook. They name its host, so those of the provider's webhooks are not for a customer. */
export const auditOwnerOf = ({ mayBeInside, customerId }: Webhook): string | null => (mayBeInside ? null : customerId);
