import { Injectable, type OnModuleInit } from '@nestjs/common';
import { KeepCheckpoints } from '../audit/keep-checkpoints.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock, MINUTE_MS, plus } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { AuditFeed } from './audit-feed.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import { EnqueueNotice } from './enqueue-notice.ts';
import { WebhooksStore } from './webhooks.store.ts';

/** A message that was rejected or given up is offered again, because no event may be skipped. */
const PAUSE_AFTER_FAILURE_MS = 10 * MINUTE_MS;

/** Sends the audit log to its subscribers, one message at a time, so that it arrives in order. */
@Injectable()
export class SendAuditLog implements OnModuleInit {
  private readonly loop: Repeat;

  constructor(
    private readonly database: Database,
    private readonly webhooks: WebhooksStore,
    private readonly deliveries: DeliveriesStore,
    private readonly feed: AuditFeed,
    private readonly checkpoints: KeepCheckpoints,
    private readonly enqueueNotice: EnqueueNotice,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.loop = loops.add('send-audit-log', async () => {
      const subscribers = await this.webhooks.subscribedToLog(this.database.read);
      await this.loop.each(subscribers, 1, ({ id }) => this.sendNext(id));
    });
  }

  /** Sends each checkpoint too: with copies elsewhere, nobody can rewrite the log unnoticed. Also reports a log that was changed. */
  onModuleInit(): void {
    this.checkpoints.onStored(async (tx, { size, rootHash, text, createdAt: occurredAt }) => {
      await this.enqueueNotice.run(tx, {
        event: 'audit.checkpoint',
        customerId: null,
        occurredAt,
        page: '/audit',
        data: { size, rootHash, checkpoint: text },
        subject: `Umpire: audit log checkpoint after ${size} events`,
        text,
      });
    });
    this.checkpoints.onDamaged(async (tx, detail) => {
      await this.enqueueNotice.run(tx, {
        event: 'audit.damaged',
        customerId: null,
        occurredAt: this.clock.now(),
        page: '/audit',
        data: { detail },
        subject: 'Umpire: the audit log was changed',
        text: detail,
      });
    });
  }

  private async sendNext(id: string): Promise<void> {
    const last = await this.deliveries.latest(this.database.read, id, 'audit.events');
    if (last?.state === 'pending') return;
    // Read after the delivery, whose success has advanced it.
    const webhook = await this.webhooks.find(this.database.read, EVERYTHING, id);
    const range = webhook && (await this.feed.nextRange(webhook));
    if (!webhook || !range) return;
    const now = this.clock.now();
    const subject = 'Umpire: events of the audit log';
    const notice = {
      event: 'audit.events',
      customerId: webhook.customerId,
      occurredAt: now,
      data: { ...range },
      subject,
      text: subject,
      dueAt: last?.state === 'failed' ? plus(now, PAUSE_AFTER_FAILURE_MS) : now,
    } as const;
    await this.database.write(async (tx) => {
      // Another process may have done the same.
      if (await this.webhooks.lockIfUnchanged(tx, webhook))
        await this.enqueueNotice.to(tx, notice, { channel: 'webhook', id });
    });
  }
}
