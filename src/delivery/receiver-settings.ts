import { invalid } from '../kernel/refusal.ts';
import { flawIn } from './rules/receivers/formats.ts';
import type { Webhook, WebhookWithUrl } from './webhook.entity.ts';

export type Receiver = Pick<WebhookWithUrl, 'url' | 'format' | 'options'>;

export const isSameReceiver = (a: Receiver, b: Receiver): boolean =>
  a.format === b.format && URL.parse(a.url)?.origin === URL.parse(b.url)?.origin;

export const requireWorkable = (
  { format, ...to }: Receiver,
  credential: string | null,
  events?: Webhook['events'],
): void => {
  const flaw = flawIn(format, { ...to, credential, events });
  if (flaw !== null) throw invalid('invalid_webhook_format', { detail: flaw });
};
