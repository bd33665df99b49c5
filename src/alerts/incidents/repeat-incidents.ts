import {
  Inject,
  Injectable,
  Logger,
  type BeforeApplicationShutdown,
  type OnApplicationBootstrap,
} from '@nestjs/common';
import { EVERYTHING, onlyCustomer } from '../kernel/scope.ts';
import { MINUTE_MS, plus, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import { Repeat } from '../platform/clock/repeat.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import type { Alert } from './alert.entity.ts';
import { AlertsStore } from './alerts.store.ts';
import { isFor, noticeFor, withLink } from './delivery/rules/notice.ts';
import { messageOf, type Message } from './delivery/rules/receivers/message.ts';
import { SendToWebhook } from './delivery/send-to-webhook.ts';
import type { Webhook } from './delivery/webhook.entity.ts';
import { WebhooksStore } from './delivery/webhooks.store.ts';
import { SendAlertNotice } from './send-alert-notice.ts';

const RESOLVED_FOR_MS = 5 * MINUTE_MS;

/** Alertmanager forgets its alerts at a restart. It expects clients to repeat them, resolved ones for five minutes. */
@Injectable()
export class RepeatAlerts implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly log = new Logger('notifications');
  readonly loop: Repeat = new Repeat({
    everyMs: MINUTE_MS,
    what: 'repeating alerts for Alertmanager',
    log: this.log,
    run: async (signal) => {
      const webhooks = await this.webhooks.activeIn(this.database.read, 'alertmanager');
      await this.loop.each(webhooks, 8, (webhook) => this.repeatTo(webhook, signal));
    },
  });

  constructor(
    private readonly database: Database,
    private readonly alerts: AlertsStore,
    private readonly notices: SendAlertNotice,
    private readonly webhooks: WebhooksStore,
    private readonly send: SendToWebhook,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  onApplicationBootstrap(): void {
    if (this.config.role !== 'api') this.loop.start();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.loop.stop();
  }

  private async repeatTo(webhook: Webhook, signal: AbortSignal): Promise<void> {
    if (!isFor({ event: 'alert.opened', customerId: webhook.customerId }, webhook)) return;
    const scope = webhook.customerId === null ? EVERYTHING : onlyCustomer(webhook.customerId);
    const now = this.clock.now();
    const resolved = { from: plus(now, -RESOLVED_FOR_MS), to: plus(now, MINUTE_MS) };
    for (let last: Alert | undefined; !signal.aborted;) {
      const batch = await this.alerts.recent(this.database.read, scope, resolved, last?.id ?? '');
      last = batch.at(-1);
      if (!last) return;
      const messages = await this.messagesOf(batch, webhook);
      const { finding } = await this.send.repeat(webhook, messages, signal);
      if (finding) return this.log.warn(`alerts could not be repeated for webhook ${webhook.id}: ${finding.code}`);
    }
  }

  /** Leaves out a resolved alert whose problem has returned, because Alertmanager would take the two for one. */
  private async messagesOf(alerts: readonly Alert[], webhook: Webhook): Promise<Message[]> {
    const [session, yielder] = [this.database.read, new EventLoopYielder()];
    const { open } = await this.alerts.known(
      session,
      alerts.flatMap(({ resolvedAt, dedupKey }) => (resolvedAt ? [dedupKey] : [])),
    );
    const messages: Message[] = [];
    for (const alert of alerts) {
      const { id, resolvedAt, dedupKey } = alert;
      if (resolvedAt && open.some((other) => other.dedupKey === dedupKey)) continue;
      await yielder.yieldIfDue();
      const notice = await this.notices.noticeOf(
        session,
        resolvedAt ? 'resolve' : 'open',
        alert,
        resolvedAt ?? this.clock.now(),
      );
      messages.push(messageOf({ id, ...withLink(noticeFor(notice, webhook), this.config.publicUrl) }));
    }
    return messages;
  }
}
