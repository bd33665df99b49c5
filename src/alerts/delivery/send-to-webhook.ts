import { Inject, Injectable, Logger } from '@nestjs/common';
import { EVERYTHING } from '../../kernel/scope.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { Database } from '../../platform/database/database.ts';
import { KeepTickets } from '../tickets/keep-tickets.ts';
import { TicketsStore } from '../tickets/tickets.store.ts';
import type { AttemptOutcome } from './attempt-outcome.ts';
import { CallWebhook } from './call-webhook.ts';
import type { Delivery, NoticeRow } from './delivery.entity.ts';
import { FORMATS } from './rules/receivers/formats.ts';
import { messageOf } from './rules/receivers/message.ts';
import type { Webhook } from './webhook.entity.ts';
import { WebhooksStore } from './webhooks.store.ts';
import { newsAfter } from '../tickets/rules/ticket.ts';

/** Makes one attempt to send a notice to a webhook in its format, and keeps the ticket that the answer names. */
@Injectable()
export class SendToWebhook {
  private readonly log = new Logger('notifications');

  constructor(
    private readonly database: Database,
    private readonly webhooks: WebhooksStore,
    private readonly call: CallWebhook,
    private readonly tickets: TicketsStore,
    private readonly keepTickets: KeepTickets,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** @returns null when the webhook was deleted */
  async run({ targetId, sequence }: Delivery, notice: NoticeRow, signal: AbortSignal): Promise<AttemptOutcome | null> {
    const webhook = await this.webhooks.find(this.database.read, EVERYTHING, targetId);
    if (!webhook) return null;
    const [format, message] = [FORMATS[webhook.format], messageOf(notice)];
    const ticket = await this.tickets.current(this.database.read, targetId, message.key, this.clock.now());
    const outcome = await this.call.run(
      webhook,
      notice.id,
      (to) => format.call(message, { ...to, sequence, ticket }),
      signal,
    );
    await this.noteRejection(webhook, outcome);
    const news = outcome.finding ? null : newsAfter(message.action, outcome.ticket ?? null, ticket);
    if (news) await this.database.write((tx) => this.keepTickets.run(tx, webhook, message.key, news));
    // The ticket was deleted, so the next attempt opens a new one.
    if (outcome.status === 404 && ticket && webhook.format === 'zammad')
      await this.database.write((tx) => this.tickets.forget(tx, { webhookId: targetId, dedupKey: message.key }));
    return outcome;
  }

  /** A rejected message is not retried, so the webhook itself shows the problem until a message is accepted. */
  private async noteRejection({ id, rejection }: Webhook, { finding, retry, status }: AttemptOutcome): Promise<void> {
    const isRejected = finding !== null && retry === 'never';
    if (isRejected) this.log.warn(`the receiver of webhook ${id} rejected a message with ${status}`);
    if (isRejected || (finding === null && rejection !== null))
      await this.database.write((tx) => this.webhooks.noteRejection(tx, id, finding));
  }
}
