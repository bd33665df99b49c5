import { Injectable } from '@nestjs/common';
import { error, succeed, type Finding, type Result } from '../kernel/finding.ts';
import { parseJson } from '../kernel/json.ts';
import { Clock, SECOND_MS } from '../kernel/time.ts';
import { webhookUrl } from '../kernel/webhook-url.ts';
import { WebhookSender, type WebhookAnswer } from '../platform/webhook/webhook-sender.ts';
import { WebhookTargets } from '../platform/webhook/webhook-target.ts';
import type { TicketNews } from './tickets/rules/ticket.ts';
import { unanswered, meaningOf, type AttemptOutcome } from './rules/answer.ts';
import { withoutCredential, withoutUrl } from './rules/echoes.ts';
import type { Call, Receiver } from './rules/receivers/format.ts';
import { FORMATS } from './rules/receivers/formats.ts';
import { readRetryAfter } from './rules/retry.ts';
import type { Webhook } from './webhook.entity.ts';
import { WebhookSecrets } from './webhook-secrets.ts';

type Destination = Pick<Receiver, 'url' | 'credential' | 'options'>;
type Compose = (receiver: Destination) => Call | null;

export interface CallOutcome extends AttemptOutcome {
  /** The ticket that the answer names. */
  readonly ticket?: TicketNews | null;
}

const NOTHING_TO_SEND: AttemptOutcome = { status: null, answer: '', finding: null, retryAfterMs: null, retry: 'never' };

/** Makes one signed request to the receiver of a webhook. */
@Injectable()
export class CallWebhook {
  constructor(
    private readonly secrets: WebhookSecrets,
    private readonly targets: WebhookTargets,
    private readonly sender: WebhookSender,
    private readonly clock: Clock,
  ) {}

  /** @param id the `webhook-id` */
  async run(webhook: Webhook, id: string, compose: Compose, signal: AbortSignal): Promise<CallOutcome> {
    const secrets = this.secrets.signing(webhook);
    if (!secrets.ok) return failed(secrets);
    const receiver = this.receiverOf(webhook);
    if (!receiver.ok) return failed(receiver);
    const call = compose(receiver.value);
    if (call === null) return NOTHING_TO_SEND;
    const url = webhookUrl(call.url);
    const target = url.ok ? await this.targets.find(url.value, webhook.mayBeInside) : url;
    if (!target.ok) return failed(target);
    const timestamp = Math.floor(this.clock.now() / SECOND_MS);
    const message = { ...call, id, body: JSON.stringify(call.body), secrets: secrets.value, timestamp };
    return this.outcomeOf(webhook, await this.sender.send(target.value, message, signal), receiver.value);
  }

  private receiverOf(webhook: Webhook): Result<Destination> {
    const url = this.secrets.urlOf(webhook);
    if (!url.ok) return url;
    const credential = this.secrets.credentialOf(webhook);
    if (!credential.ok) return credential;
    return succeed({ url: url.value.reveal(), credential: credential.value?.reveal() ?? '', options: webhook.options });
  }

  private outcomeOf(webhook: Webhook, answer: WebhookAnswer, { url, credential }: Destination): CallOutcome {
    if (answer.kind === 'timeout') return unanswered(error('webhook_timeout', webhook.name));
    if (answer.kind === 'unreached')
      return unanswered(error('webhook_unreached', webhook.name, { cause: answer.code }));
    const { status, body, retryAfter } = answer;
    const cleaned = withoutCredential(body, credential);
    // Before the URL is masked, because the link to a ticket may share a part of it.
    const ticket = FORMATS[webhook.format].ticketIn?.(parseJson(cleaned), url);
    const retryAfterMs = readRetryAfter(retryAfter, this.clock.now());
    const answered = { status, answer: withoutUrl(cleaned, url), retryAfterMs };
    return { ...answered, ticket, ...meaningOf(answered, webhook) };
  }
}

const failed = ({ findings: [finding] }: { readonly findings: readonly Finding[] }): AttemptOutcome =>
  unanswered(finding ?? error('webhook_unreached', 'webhook'));
