import { Injectable, Logger } from '@nestjs/common';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database } from '../platform/database/database.ts';
import { AuditFeed } from './audit-feed.ts';
import { CallWebhook, type CallOutcome } from './call-webhook.ts';
import type { Delivery, NoticeRow } from './delivery.entity.ts';
import type { AttemptOutcome } from './rules/answer.ts';
import { alertmanagerCall } from './rules/receivers/alertmanager.ts';
import type { Labels, Receiver } from './rules/receivers/format.ts';
import { FORMATS } from './rules/receivers/formats.ts';
import { messageOf, type Message } from './rules/receivers/message.ts';
import { SentLabelsStore } from './sent-labels.store.ts';
import { KeepTickets } from './tickets/keep-tickets.ts';
import { newsAfter } from './tickets/rules/ticket.ts';
import { TicketsStore } from './tickets/tickets.store.ts';
import type { Webhook } from './webhook.entity.ts';
import { WebhooksStore } from './webhooks.store.ts';

/** Makes one attempt to send a notice to a webhook in its format, and stores the labels and the ticket that the problem has there. */
@Injectable()
export class SendToWebhook {
  private readonly log = new Logger('notifications');

  constructor(
    private readonly database: Database,
    private readonly webhooks: WebhooksStore,
    private readonly call: CallWebhook,
    private readonly labels: SentLabelsStore,
    private readonly tickets: TicketsStore,
    private readonly keepTickets: KeepTickets,
    private readonly feed: AuditFeed,
    private readonly clock: Clock,
  ) {}

  /** @returns null when the webhook was deleted */
  async run({ targetId, sequence }: Delivery, notice: NoticeRow, signal: AbortSignal): Promise<AttemptOutcome | null> {
    const webhook = await this.webhooks.find(this.database.read, EVERYTHING, targetId);
    if (!webhook) return null;
    const isOfLog = notice.event === 'audit.events';
    const message = messageOf(isOfLog ? await this.feed.withEvents(webhook, notice) : notice);
    const latest = await this.tickets.current(this.database.read, targetId, message.key, this.clock.now());
    // A problem that returns cannot reopen a merged ticket, and gets a new one.
    const ticket = message.action === 'open' && latest?.state === 'merged' ? null : latest;
    const outcome = await this.send(webhook, notice.id, message, { sequence, ticket }, signal);
    if (outcome.finding && outcome.retry === 'never')
      this.log.warn(`the receiver of webhook ${targetId} rejected a message with ${outcome.status}`);
    if (isOfLog && !outcome.finding) await this.feed.markReceived(webhook, notice);
    const news = outcome.finding ? null : newsAfter(message.action, outcome.ticket ?? null, ticket);
    if (news) await this.database.write((tx) => this.keepTickets.run(tx, webhook, message.key, news));
    // The ticket was deleted, so the next attempt opens a new one.
    if (outcome.status === 404 && ticket && webhook.format === 'zammad')
      await this.database.write((tx) => this.tickets.forget(tx, { webhookId: targetId, dedupKey: message.key }));
    return outcome;
  }

  /** Sends messages to Alertmanager again, in one request and without a delivery. */
  async repeat(webhook: Webhook, messages: readonly Message[], signal: AbortSignal): Promise<AttemptOutcome> {
    const sent = await this.sentLabels(webhook, messages);
    const outcome = await this.call.run(webhook, randomUUIDv7(), (to) => alertmanagerCall(messages, to, sent), signal);
    if (!outcome.finding) await this.storeLabels(webhook, messages, sent);
    return outcome;
  }

  private async send(
    webhook: Webhook,
    id: string,
    message: Message,
    known: Pick<Receiver, 'sequence' | 'ticket'>,
    signal: AbortSignal,
  ): Promise<CallOutcome> {
    const format = FORMATS[webhook.format];
    const sent = await this.sentLabels(webhook, [message]);
    const receiver = { ...known, sent: sent.get(message.key) };
    const first = await this.call.run(webhook, id, (to) => format.call(message, { ...to, ...receiver }), signal);
    if (first.finding) return first;
    const second =
      format.followUp &&
      (await this.call.run(webhook, id, (to) => format.followUp?.(message, { ...to, ...receiver }) ?? null, signal));
    if (second?.finding) return second;
    await this.storeLabels(webhook, [message], sent);
    return first;
  }

  private async sentLabels(
    { id, format }: Webhook,
    messages: readonly Message[],
  ): Promise<ReadonlyMap<string, Labels>> {
    const keys = messages.map(({ key }) => key);
    return FORMATS[format].labelsOf ? this.labels.find(this.database.read, id, keys) : new Map();
  }

  private async storeLabels(
    webhook: Webhook,
    messages: readonly Message[],
    before: ReadonlyMap<string, Labels>,
  ): Promise<void> {
    const format = FORMATS[webhook.format];
    if (!format.labelsOf) return;
    const after = new Map<string, Labels | null>();
    for (const message of messages) {
      const isOpen = message.action === 'open' || message.action === 'update';
      after.set(message.key, isOpen ? format.labelsOf(message, before.get(message.key)) : null);
    }
    await this.database.write((tx) => this.labels.store(tx, webhook.id, after));
  }
}
