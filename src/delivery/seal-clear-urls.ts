import { Injectable, type OnModuleInit } from '@nestjs/common';
import { EVERYTHING } from '../kernel/scope.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import { withoutCredential, withoutUrl } from './rules/echoes.ts';
import type { Finding } from '../kernel/finding.ts';
import type { ClearWebhookUrl } from './webhook.entity.ts';
import { WebhookSecrets } from './webhook-secrets.ts';
import { WebhooksStore } from './webhooks.store.ts';

/** Seals the URLs that an earlier version stored in clear, and masks the secrets that receivers quoted in its log. */
@Injectable()
export class SealClearUrls implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly webhooks: WebhooksStore,
    private readonly deliveries: DeliveriesStore,
    private readonly secrets: WebhookSecrets,
  ) {}

  /** Runs before anything is delivered or answered. */
  async onModuleInit(): Promise<void> {
    if ((await this.webhooks.clearUrls(this.database.read)).length === 0) return;
    await this.database.shred(async (tx) => {
      for (const clear of await this.webhooks.takeClearUrls(tx)) await this.seal(tx, clear);
    });
  }

  private async seal(tx: Transaction, { webhookId, url }: ClearWebhookUrl): Promise<void> {
    const webhook = await this.webhooks.find(tx, EVERYTHING, webhookId);
    if (!webhook) return;
    const opened = this.secrets.credentialOf(webhook);
    const credential = (opened.ok && opened.value?.reveal()) || '';
    const mask = (text: string): string => withoutUrl(withoutCredential(text, credential), url);
    const maskFinding = (finding: Finding | null) => finding && { ...finding, message: mask(finding.message) };
    const sealedUrl = this.secrets.sealUrl(webhookId, url);
    await this.webhooks.update(tx, { ...webhook, sealedUrl }, webhook.version);
    for (const attempt of await this.deliveries.answeredAttempts(tx, webhookId)) {
      const answer = mask(attempt.answer);
      if (answer !== attempt.answer)
        await this.deliveries.replaceAttempt(tx, { ...attempt, answer, finding: maskFinding(attempt.finding) });
    }
  }
}
