import { Injectable } from '@nestjs/common';
import { noticeFor, type Notice } from '../../kernel/notice.ts';
import { invalid, unauthenticated } from '../../kernel/refusal.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Clock, type Instant } from '../../kernel/time.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { knowsSecret, type SecretProof } from '../../platform/webhook/sign.ts';
import type { Alert } from '../../alerts/alert.entity.ts';
import { EnqueueNotice } from '../enqueue-notice.ts';
import { isFor } from '../rules/notice.ts';
import { WebhookSecrets } from '../webhook-secrets.ts';
import { WebhooksStore } from '../webhooks.store.ts';
import type { Webhook } from '../webhook.entity.ts';
import { wasSentTo, type Incident } from '../../incidents/incident.entity.ts';
import { SendIncidentNotice } from '../../incidents/send-incident-notice.ts';
import { SendAlertNotice } from '../../alerts/send-alert-notice.ts';
import { KeepTickets, type TicketSubject } from './keep-tickets.ts';
import { ticketNewsIn } from './rules/ticket.ts';
import { TicketsStore } from './tickets.store.ts';

/** Takes callbacks from a ticket system. It authenticates with the webhook's secret, so it needs no token that could run jobs. */
@Injectable()
export class HearTickets {
  constructor(
    private readonly database: Database,
    private readonly webhooks: WebhooksStore,
    private readonly secrets: WebhookSecrets,
    private readonly tickets: TicketsStore,
    private readonly keep: KeepTickets,
    private readonly notices: SendAlertNotice,
    private readonly incidentNotices: SendIncidentNotice,
    private readonly outbox: EnqueueNotice,
    private readonly clock: Clock,
  ) {}

  /** Ignores tickets that are not Umpire's, because ticket systems report all of theirs. @throws Refusal */
  async run(webhookId: string, proof: SecretProof, body: { readonly dedupKey?: string | undefined }): Promise<void> {
    const webhook = await this.webhooks.find(this.database.read, EVERYTHING, webhookId);
    const secrets = webhook?.state === 'active' ? this.secrets.signing(webhook) : null;
    if (!webhook || !secrets?.ok || !secrets.value.some((secret) => knowsSecret(proof, secret)))
      throw unauthenticated('webhook_secret_wrong');
    const news = ticketNewsIn(body);
    if (!news)
      throw invalid('invalid_request', { detail: 'ticket.id must be a number, or a text of at most 100 characters.' });
    await this.database.write(async (tx) => {
      const now = this.clock.now();
      const keys = body.dedupKey ? [body.dedupKey] : await this.tickets.problemsOn(tx, webhookId, news.foreignId);
      for (const dedupKey of keys) {
        const problem = await this.keep.run(tx, webhook, dedupKey, news);
        const reminder = problem && (await this.reminderOf(tx, problem, webhook, now));
        if (reminder) await this.outbox.to(tx, reminder, { channel: 'webhook', id: webhookId });
      }
    });
  }

  /** Closing a ticket does not end the problem. To keep it closed, mute the incident. */
  private async reminderOf(
    tx: Transaction,
    { alert, incident }: TicketSubject,
    webhook: Webhook,
    now: Instant,
  ): Promise<Notice | null> {
    const getsIncidents = isFor({ event: 'incident.opened', customerId: webhook.customerId }, webhook);
    if (incident && getsIncidents)
      return wasSentTo(incident, webhook.customerId) && lasts(incident, now)
        ? this.incidentNotices.noticeFor(tx, 'update', incident, webhook, now)
        : null;
    return alert && lasts(alert, now)
      ? noticeFor(await this.notices.noticeOf(tx, 'update', alert, now), webhook)
      : null;
  }
}

const lasts = ({ state, clearedAt, mutedUntil }: Alert | Incident, now: Instant): boolean =>
  state === 'open' && clearedAt === null && now >= (mutedUntil ?? now);
