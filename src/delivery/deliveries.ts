import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { AuditEvent } from '../audit/rules/event.ts';
import type { Caller } from '../kernel/caller.ts';
import type { Finding } from '../kernel/finding.ts';
import { conflict, notFound } from '../kernel/refusal.ts';
import { Clock, plus } from '../kernel/time.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { mapPage, type Page, type PageRequest } from '../platform/database/page.ts';
import { DeliverNotices } from './deliver-notices.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import type { Delivery, DeliveryAttempt } from './delivery.entity.ts';
import { EnqueueNotice, type Target } from './enqueue-notice.ts';
import { MailLimits } from './mail-limits.ts';
import type { MailRecipient } from './mail-recipient.entity.ts';
import { MailRecipients } from './mail-recipients.ts';
import { paceIdOf } from './pace.entity.ts';
import { PacesStore } from './paces.store.ts';
import { earliestAttempt } from './rules/pace.ts';
import { canRedeliver, TRIED_FOR_MS } from './rules/retry.ts';
import { testNotice } from './rules/test-words.ts';
import { auditOwnerOf, type WebhookWithUrl } from './webhook.entity.ts';
import { auditedWebhook, Webhooks } from './webhooks.ts';
import type { ListFilter } from '../kernel/list-filter.ts';

export type DeliveryWithLog = Delivery & { readonly log: readonly DeliveryAttempt[] };

type Subscriber = WebhookWithUrl | MailRecipient;

const ownerOf = (subscriber: Subscriber): string | null =>
  'url' in subscriber ? auditOwnerOf(subscriber) : subscriber.customerId;

/** What was sent to one webhook or mail recipient, with the log of attempts. */
@Injectable()
export class Deliveries {
  constructor(
    private readonly database: Database,
    private readonly deliveries: DeliveriesStore,
    private readonly paces: PacesStore,
    private readonly webhooks: Webhooks,
    private readonly recipients: MailRecipients,
    private readonly mailLimits: MailLimits,
    private readonly enqueue: EnqueueNotice,
    private readonly audit: AuditStore,
    private readonly deliverer: DeliverNotices,
    private readonly clock: Clock,
  ) {}

  /** Adds to each receiver of a page why its last attempt has failed. */
  async withLastFailures<Receiver extends { readonly id: string }>(
    page: Page<Receiver>,
  ): Promise<Page<Receiver & { readonly lastFailure: Finding | undefined }>> {
    const ids = page.items.map(({ id }) => id);
    const failures = await this.deliveries.lastFailures(this.database.read, ids);
    return mapPage(page, (receiver) => ({ ...receiver, lastFailure: failures.get(receiver.id) }));
  }

  async page(caller: Caller, target: Target, filter: ListFilter, request: PageRequest): Promise<Page<DeliveryWithLog>> {
    const { id } = await this.subscriber(caller, target);
    const page = await this.deliveries.page(this.database.read, id, filter, request);
    return { items: await this.withLogs(target, page.items), next: page.next };
  }

  /** @throws Refusal when there is no such delivery to this target */
  async get(caller: Caller, target: Target, id: string): Promise<DeliveryWithLog> {
    const { id: targetId } = await this.subscriber(caller, target);
    const delivery = await this.deliveries.find(this.database.read, targetId, id);
    const [found] = delivery ? await this.withLogs(target, [delivery]) : [];
    if (!found) throw notFound('delivery');
    return found;
  }

  /**
   * Sends the same message again under the same `webhook-id`, and retries it for another 24 hours.
   * @throws Refusal when there is no such delivery, or when it is about to be sent anyway
   */
  async redeliver(caller: Caller, target: Target, id: string): Promise<DeliveryWithLog> {
    const subscriber = await this.subscriber(caller, target);
    await this.database.write(async (tx) => {
      const delivery = await this.deliveries.find(tx, target.id, id);
      if (!delivery) throw notFound('delivery');
      if (!canRedeliver(delivery)) throw conflict('delivery_pending');
      await this.countRequest(tx, caller, target);
      const now = this.clock.now();
      await this.deliveries.restart(tx, delivery, now, plus(now, TRIED_FOR_MS));
      const data = { deliveryId: id, targetId: target.id, event: delivery.event };
      await this.audit.record(tx, caller.actor, ownerOf(subscriber), { kind: 'delivery.requested-again', data });
      tx.afterCommit(() => this.deliverer.wake());
    });
    return this.get(caller, target, id);
  }

  /** Sends a test the way every notice goes. A disabled webhook gets one too, so that people can see whether it works again. */
  async sendTest(caller: Caller, target: Target): Promise<Delivery> {
    return this.database.write(async (tx) => {
      const subscriber = await this.subscriber(caller, target, tx);
      await this.countRequest(tx, caller, target);
      const event: AuditEvent =
        'url' in subscriber
          ? { kind: 'webhook.test-requested', data: auditedWebhook(subscriber) }
          : { kind: 'mail-recipient.test-requested', data: { recipientId: target.id, address: subscriber.address } };
      await this.audit.record(tx, caller.actor, ownerOf(subscriber), event);
      return this.enqueue.to(tx, testNotice(subscriber.customerId, this.clock.now()), target);
    });
  }

  /** @throws Refusal when there is no such target within the caller's scope */
  private subscriber(caller: Caller, { channel, id }: Target, session?: Session): Promise<Subscriber> {
    return (channel === 'webhook' ? this.webhooks : this.recipients).get(caller, id, session);
  }

  private async countRequest(tx: Transaction, caller: Caller, { channel }: Target): Promise<void> {
    if (channel === 'mail') await this.mailLimits.countRequest(tx, caller, 'requests');
  }

  /** Also moves `dueAt` to when the pace of the receiver allows an attempt. */
  private async withLogs(
    { channel, id: targetId }: Target,
    deliveries: readonly Delivery[],
  ): Promise<DeliveryWithLog[]> {
    const ids = deliveries.map(({ id }) => id);
    const attempts = await this.deliveries.attemptsOf(this.database.read, ids);
    const byDelivery = Map.groupBy(attempts, ({ deliveryId }) => deliveryId);
    const pace = await this.paces.find(this.database.read, paceIdOf({ channel, targetId }));
    return deliveries.map((delivery) => ({
      ...delivery,
      dueAt: delivery.dueAt === null ? null : earliestAttempt(pace, delivery.dueAt),
      log: byDelivery.get(delivery.id) ?? [],
    }));
  }
}
