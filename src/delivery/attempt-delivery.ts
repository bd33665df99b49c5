import { Injectable, Logger } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { isTrusted } from '../kernel/clock-change.ts';
import { error, type Finding } from '../kernel/finding.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock, type Instant } from '../kernel/time.ts';
import { randomFraction, randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { Metrics } from '../platform/metrics/metrics.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import { DeliveryOutcomes } from './delivery-outcomes.ts';
import type { Delivery } from './delivery.entity.ts';
import { paceIdOf } from './pace.entity.ts';
import { PacesStore } from './paces.store.ts';
import { unanswered, type AttemptOutcome } from './rules/answer.ts';
import { nextAttemptAt } from './rules/retry.ts';
import { SendToMailbox } from './send-to-mailbox.ts';
import { SendToWebhook } from './send-to-webhook.ts';
import { auditOwnerOf } from './webhook.entity.ts';
import { WebhooksStore } from './webhooks.store.ts';

const KEPT_CHARACTERS = 4_096;

/** Makes one attempt at a claimed delivery and records the outcome: done, failed for good, or due again. */
@Injectable()
export class AttemptDelivery {
  private readonly log = new Logger('notifications');
  private readonly attemptsTotal;
  private readonly endedTotal;

  constructor(
    private readonly database: Database,
    private readonly deliveries: DeliveriesStore,
    private readonly paces: PacesStore,
    private readonly webhooks: WebhooksStore,
    private readonly webhook: SendToWebhook,
    private readonly mailbox: SendToMailbox,
    private readonly audit: AuditStore,
    private readonly outcomes: DeliveryOutcomes,
    private readonly clock: Clock,
    metrics: Metrics,
  ) {
    this.attemptsTotal = metrics.counter({
      name: 'umpire_delivery_attempts_total',
      help: 'Attempts to deliver a notice, by outcome.',
      labelNames: ['channel', 'outcome'],
    });
    this.endedTotal = metrics.counter({
      name: 'umpire_deliveries_ended_total',
      help: 'Deliveries that have ended: delivered or failed for good.',
      labelNames: ['channel', 'state'],
    });
    metrics.gauge({
      name: 'umpire_deliveries_pending',
      help: 'Deliveries that have not ended yet.',
      async collect() {
        // Without the database only this metric is missing, not all of them.
        const pending = await deliveries.countPending(database.read).catch(() => Number.NaN);
        this.set(pending);
      },
    });
  }

  /** @returns null if the target was deleted */
  async run(delivery: Delivery, signal: AbortSignal): Promise<AttemptOutcome | null> {
    const begunAt = this.clock.now();
    const outcome = await this.send(delivery, signal);
    if (outcome === null) await this.settle(delivery, { state: 'cancelled', dueAt: null, endedAt: this.clock.now() });
    // A shutdown interrupted the attempt, so it does not count.
    else if (signal.aborted && outcome.status === null)
      await this.settle(delivery, { dueAt: this.clock.now(), attempts: delivery.attempts - 1 });
    else await this.record(delivery, begunAt, outcome);
    return outcome;
  }

  /** Umpire's own fault is a failed attempt too, so that it shows like any other reason why nothing arrives. */
  private async send(delivery: Delivery, signal: AbortSignal): Promise<AttemptOutcome | null> {
    try {
      const notice = await this.deliveries.findNotice(this.database.read, delivery.noticeId);
      const channel = delivery.channel === 'webhook' ? this.webhook : this.mailbox;
      return notice && (await channel.run(delivery, notice, signal));
    } catch (thrown) {
      this.log.error(thrown);
      return unanswered(error('alarm_stage_broken', 'alarms', { stage: 'deliveries' }));
    }
  }

  private async settle(delivery: Delivery, change: Partial<Delivery>): Promise<void> {
    await this.database.write((tx) => this.deliveries.settle(tx, delivery, change));
  }

  private async record(delivery: Delivery, begunAt: Instant, outcome: AttemptOutcome): Promise<void> {
    const { id: deliveryId, channel, targetId } = delivery;
    const { status, finding, retry } = outcome;
    const now = this.clock.now();
    const change = this.changeAfter(delivery, outcome, now);
    const { state } = change;
    await this.database.write(async (tx) => {
      // First, because a claim also locks the pace before its deliveries.
      await this.paces.recordOutcome(tx, paceIdOf(delivery), outcome, now);
      if (!(await this.deliveries.settle(tx, delivery, change))) return;
      await this.deliveries.recordAttempt(tx, {
        id: randomUUIDv7(),
        deliveryId,
        at: begunAt,
        durationMs: now - begunAt,
        status,
        // PostgreSQL cannot store NUL in text, and an answer may contain anything.
        answer: outcome.answer.slice(0, KEPT_CHARACTERS).toWellFormed().replaceAll('\0', '\ufffd'),
        finding,
      });
      await this.outcomes.tell(tx, delivery, finding === null);
      tx.afterCommit(() => {
        this.attemptsTotal.inc({ channel, outcome: finding === null ? 'delivered' : 'failed' });
        if (state !== 'pending') this.endedTotal.inc({ channel, state });
      });
      if (retry === 'gone' && finding) await this.disable(tx, targetId, finding);
    });
  }

  private changeAfter(
    delivery: Delivery,
    { finding, retry }: AttemptOutcome,
    now: Instant,
  ): Pick<Delivery, 'state'> & Partial<Delivery> {
    if (finding === null) return { state: 'delivered', dueAt: null, endedAt: now };
    const { attempts, createdAt } = delivery;
    const giveUpAt = isTrusted(this.clock) ? delivery.giveUpAt : null;
    // It keeps its place in the queue, which waits as a whole.
    if (retry === 'after-pause' && now < (giveUpAt ?? Infinity))
      return { state: 'pending', dueAt: createdAt, attempts: attempts - 1 };
    const dueAt = retry === 'later' ? nextAttemptAt({ attempts, now, giveUpAt, chance: randomFraction() }) : null;
    return dueAt === null ? { state: 'failed', dueAt, endedAt: now } : { state: 'pending', dueAt };
  }

  private async disable(tx: Transaction, webhookId: string, finding: Finding): Promise<void> {
    const webhook = await this.webhooks.find(tx, EVERYTHING, webhookId);
    if (!webhook) return;
    const updatedAt = this.clock.now();
    if (!(await this.webhooks.disable(tx, { ...webhook, disabledBy: finding, updatedAt }))) return;
    await this.deliveries.cancelPending(tx, webhookId, updatedAt);
    const data = { webhookId, name: webhook.name, finding: finding.code };
    await this.audit.record(tx, THE_SERVICE, auditOwnerOf(webhook), { kind: 'webhook.disabled', data });
  }
}
