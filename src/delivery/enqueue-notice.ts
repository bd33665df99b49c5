import { Inject, Injectable } from '@nestjs/common';
import { Outbox, type NoticeQueue } from '../alerts/outbox.ts';
import type { Notice } from '../kernel/notice.ts';
import { DeliverNotices } from './deliver-notices.ts';
import { concernsAll, isFor, NOT_URGENT, withLink, type Addressed } from './rules/notice.ts';
import { TRIED_FOR_MS } from './rules/retry.ts';
import { Clock, plus } from '../kernel/time.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import type { Channel, Delivery } from './delivery.entity.ts';
import { MailRecipientsStore } from './mail-recipients.store.ts';
import { WebhooksStore } from './webhooks.store.ts';

export interface Target {
  readonly channel: Channel;
  readonly id: string;
}

/**
 * Stores a notice in the same transaction as the event that it reports, so that neither exists without the other. Sends nothing itself.
 * @example await this.enqueueNotice.run(tx, { event: 'alert.opened', customerId, occurredAt, data, subject, text });
 */
@Injectable()
export class EnqueueNotice implements NoticeQueue {
  constructor(
    private readonly webhooks: WebhooksStore,
    private readonly recipients: MailRecipientsStore,
    private readonly deliveries: DeliveriesStore,
    private readonly deliverer: DeliverNotices,
    private readonly clock: Clock,
    @Inject(CONFIG) private readonly config: Config,
    outbox: Outbox,
  ) {
    outbox.register(this);
  }

  /** To all targets that subscribe to it. Without any, nothing is stored. */
  async run(tx: Transaction, notice: Notice): Promise<boolean> {
    const listeners = await this.listenersOf(tx, notice);
    // Two stored notices, because a customer's listeners may get other content.
    const ofCustomer = listeners.filter(({ customerId }) => customerId !== null);
    const ofProvider = listeners.filter(({ customerId }) => customerId === null);
    await this.store(tx, notice, ofProvider);
    await this.store(tx, { ...notice, ...notice.forCustomer }, ofCustomer);
    return listeners.length > 0;
  }

  async listenersOf(session: Session, notice: Addressed & Pick<Notice, 'channels'>) {
    const of = concernsAll(notice.event) ? 'anybody' : notice.customerId;
    const webhooks = await this.webhooks.listeningTo(session, of);
    const recipients = await this.recipients.listeningTo(session, of);
    return [
      ...webhooks.map((one) => ({ ...one, channel: 'webhook' as const })),
      ...recipients.map((one) => ({ ...one, channel: 'mail' as const })),
    ].filter((one) => isFor(notice, one) && (notice.channels?.includes(one.channel) ?? true));
  }

  /** Whether any target listens to this customer alone. */
  async hasListenerOf(tx: Transaction, customerId: string): Promise<boolean> {
    return (await this.webhooks.countOf(tx, customerId)) + (await this.recipients.countOf(tx, customerId)) > 0;
  }

  /** To one target, whatever it subscribes to. */
  async to(tx: Transaction, notice: Notice, target: Target): Promise<Delivery> {
    const [delivery] = await this.store(tx, notice, [target]);
    if (!delivery) throw new Error('no delivery was stored');
    return delivery;
  }

  /** Always takes targets in the same order: on PostgreSQL, counting locks each until the transaction ends. */
  private async store(tx: Transaction, plain: Notice, targets: readonly Target[]): Promise<readonly Delivery[]> {
    if (targets.length === 0) return [];
    const notice = withLink(plain, this.config.publicUrl);
    const now = this.clock.now();
    const { event, customerId, occurredAt, data, urgency = NOT_URGENT, thread = null, dueAt = now } = notice;
    const noticeId = randomUUIDv7();
    await this.deliveries.insertNotice(tx, {
      id: noticeId,
      event,
      customerId,
      occurredAt,
      data,
      createdAt: now,
      subject: storable(notice.subject),
      text: storable(notice.text),
    });
    const made: Delivery[] = [];
    for (const { channel, id: targetId } of targets) {
      const sequence = await (channel === 'webhook' ? this.webhooks : this.recipients).nextSequence(tx, targetId);
      if (thread !== null && dueAt <= now) await this.deliveries.hasten(tx, targetId, thread, urgency, now);
      made.push({
        id: randomUUIDv7(),
        noticeId,
        channel,
        targetId,
        event,
        sequence,
        urgency,
        thread,
        state: 'pending',
        attempts: 0,
        dueAt,
        claim: null,
        giveUpAt: plus(now, TRIED_FOR_MS),
        createdAt: now,
        endedAt: null,
      });
    }
    await this.deliveries.insert(tx, ...made);
    tx.afterCommit(() => this.deliverer.wake());
    return made;
  }
}

/** PostgreSQL cannot store NUL in text, and the output of a host that contains one must not prevent an alert. */
const storable = (text: string): string => text.replaceAll('\0', '\ufffd');
