import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import type { Caller } from '../kernel/caller.ts';
import { invalid } from '../kernel/refusal.ts';
import { shownUrl, webhookUrl } from '../kernel/webhook-url.ts';
import { WebhookTargets } from '../platform/webhook/webhook-target.ts';
import { flawIn } from './rules/receivers/formats.ts';
import { WebhookSecrets } from './webhook-secrets.ts';
import type { WebhookWithUrl, Webhook } from './webhook.entity.ts';
import type { NewWebhook, WebhookChange } from './webhooks.schema.ts';

type Receiver = Pick<WebhookWithUrl, 'url' | 'format' | 'options'>;

export const isSameReceiver = (a: Receiver, b: Receiver): boolean =>
  a.format === b.format && URL.parse(a.url)?.origin === URL.parse(b.url)?.origin;

const requireWorkable = ({ format, ...to }: Receiver, credential: string | null, events?: Webhook['events']): void => {
  const flaw = flawIn(format, { ...to, credential, events });
  if (flaw !== null) throw invalid('invalid_webhook_format', { detail: flaw });
};

/** Refuses the settings of a webhook with which nothing could be delivered. It stores and sends nothing. */
@Injectable()
export class CheckReceiver {
  constructor(
    private readonly targets: WebhookTargets,
    private readonly secrets: WebhookSecrets,
  ) {}

  async ofNew({ scope }: Caller, asked: NewWebhook): Promise<{ url: string; mayBeInside: boolean }> {
    const { events, format, options = {}, credential = null } = asked;
    // The MSP has allowed internal ranges for itself, not for its customers.
    const mayBeInside = scope.kind === 'all';
    const url = await this.checkUrl(asked.url, mayBeInside);
    requireWorkable({ url, format, options }, credential, events);
    return { url, mayBeInside };
  }

  async ofChange(before: WebhookWithUrl, change: WebhookChange): Promise<void> {
    this.changed(before, change, await this.newUrl(before, change));
  }

  /** @returns null if the URL stays */
  async newUrl({ url, mayBeInside }: WebhookWithUrl, change: WebhookChange): Promise<string | null> {
    const { url: given = shownUrl(url) } = change;
    return given === shownUrl(url) ? null : this.checkUrl(given, mayBeInside);
  }

  /** The receiver and its credential after a change. */
  changed(before: WebhookWithUrl, change: WebhookChange, newUrl: string | null) {
    const { format = before.format, options = format === before.format ? before.options : {} } = change;
    const { events = before.events } = change;
    const receiver = { url: newUrl ?? before.url, format, options };
    if (receiver.url === '') throw invalid('invalid_webhook_url');
    const credential = change.credential === undefined ? this.keptCredential(before, receiver) : change.credential;
    requireWorkable(receiver, credential, events);
    return { receiver, credential };
  }

  /** Otherwise an administrator could learn a stored credential by changing the URL or the template. */
  private keptCredential(before: WebhookWithUrl, after: Receiver): string | null {
    const kept = this.secrets.credentialOf(before);
    const isSame = isSameReceiver(before, after) && isDeepStrictEqual(before.options.template, after.options.template);
    if (kept.ok && (kept.value === null || isSame)) return kept.value?.reveal() ?? null;
    throw invalid('invalid_webhook_format', {
      detail: 'Enter the key or token again. The stored one is not used with another host, format or template.',
    }).atField('credential');
  }

  /** Reports at once what would fail at the first delivery. Each delivery checks again, because DNS answers change. */
  private async checkUrl(text: string, mayBeInside: boolean): Promise<string> {
    const read = webhookUrl(text);
    if (!read.ok) throw invalid(read.findings).atField();
    const found = await this.targets.find(read.value, mayBeInside);
    if (!found.ok) throw invalid(found.findings).atField();
    return read.value.href;
  }
}
