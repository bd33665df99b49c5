import { Inject, Injectable, Logger } from '@nestjs/common';
import { wasSentTo, type Incident } from '../incidents/incident.entity.ts';
import { IncidentsStore } from '../incidents/incidents.store.ts';
import { isAboutOutage } from '../incidents/rules/outages.ts';
import { SendIncidentNotice } from '../incidents/send-incident-notice.ts';
import { chunksOf } from '../kernel/chunks.ts';
import { Clock, MINUTE_MS, plus } from '../kernel/time.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { PacesStore } from './paces.store.ts';
import { isFor, withLink } from './rules/notice.ts';
import { messageOf, type Message } from './rules/receivers/message.ts';
import { SendToWebhook } from './send-to-webhook.ts';
import type { Webhook } from './webhook.entity.ts';
import { WebhooksStore } from './webhooks.store.ts';

const RESOLVED_FOR_MS = 5 * MINUTE_MS;
const BATCH = 100;

/** Alertmanager forgets its alerts at a restart. It expects clients to repeat them, resolved ones for five minutes. */
@Injectable()
export class RepeatIncidents {
  private readonly log = new Logger('notifications');
  private readonly loop: Repeat;

  constructor(
    private readonly database: Database,
    private readonly incidents: IncidentsStore,
    private readonly notices: SendIncidentNotice,
    private readonly webhooks: WebhooksStore,
    private readonly send: SendToWebhook,
    private readonly paces: PacesStore,
    private readonly clock: Clock,
    @Inject(CONFIG) private readonly config: Config,
    loops: Loops,
  ) {
    this.loop = loops.add('repeat-incidents', async (signal) => {
      const webhooks = await this.webhooks.activeIn(this.database.read, 'alertmanager');
      await this.loop.each(webhooks, 8, (webhook) => this.repeatTo(webhook, signal));
    });
  }

  private async repeatTo(webhook: Webhook, signal: AbortSignal): Promise<void> {
    if (!isFor({ event: 'incident.opened', customerId: webhook.customerId }, webhook)) return;
    if (this.clock.now() < (await this.paces.find(this.database.read, webhook.id)).pausedUntil) return;
    for (const incidents of chunksOf(await this.recentFor(webhook), BATCH)) {
      if (signal.aborted) return;
      const messages = await this.messagesOf(incidents, webhook);
      const outcome = await this.send.repeat(webhook, messages, signal);
      if (!outcome.finding) continue;
      await this.database.write((tx) => this.paces.recordOutcome(tx, webhook.id, outcome, this.clock.now()));
      return this.log.warn(`incidents could not be repeated for webhook ${webhook.id}: ${outcome.finding.code}`);
    }
  }

  /** Leaves out a resolved incident whose cause has returned, because Alertmanager would take the two for one. */
  private async recentFor({ customerId }: Webhook): Promise<Incident[]> {
    const now = this.clock.now();
    const period = { from: plus(now, -RESOLVED_FOR_MS), to: plus(now, MINUTE_MS) };
    const open = await this.incidents.open(this.database.read);
    const resolved = await this.incidents.resolvedIn(this.database.read, period);
    // The alarm about an outage that is over is held for longer than this, and must not be ended early.
    const sent = [...resolved.filter((incident) => !isAboutOutage(incident)), ...open].filter((incident) =>
      wasSentTo(incident, customerId),
    );
    return [...new Map(sent.map((incident) => [incident.key, incident])).values()];
  }

  private async messagesOf(incidents: readonly Incident[], webhook: Webhook): Promise<Message[]> {
    const yielder = new EventLoopYielder();
    const messages: Message[] = [];
    for (const incident of incidents) {
      await yielder.yieldIfDue();
      const { id, resolvedAt } = incident;
      const action = resolvedAt === null ? 'open' : 'resolve';
      const at = resolvedAt ?? this.clock.now();
      const notice = await this.notices.noticeFor(this.database.read, action, incident, webhook, at);
      messages.push(messageOf({ id, ...withLink(notice, this.config.publicUrl) }));
    }
    return messages;
  }
}
