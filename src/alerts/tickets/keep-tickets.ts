import { isDeepStrictEqual } from 'node:util';
import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { EVERYTHING, onlyCustomer } from '../../kernel/scope.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import type { Transaction } from '../../platform/database/database.ts';
import type { Alert } from '../alert.entity.ts';
import { AlertsStore } from '../alerts.store.ts';
import type { Webhook } from '../delivery/webhook.entity.ts';
import type { Ticket } from '../rules/notice.ts';
import { withNews, type TicketNews } from './rules/ticket.ts';
import { TicketsStore } from './tickets.store.ts';

/** Records what a receiver says about its ticket for a problem, and shows it on the alert. */
@Injectable()
export class KeepTickets {
  constructor(
    private readonly tickets: TicketsStore,
    private readonly alerts: AlertsStore,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** @returns the alert if this has closed its ticket; null otherwise, and if the webhook may not see the problem */
  async run(tx: Transaction, webhook: Webhook, dedupKey: string, news: TicketNews): Promise<Alert | null> {
    const scope = webhook.customerId === null ? EVERYTHING : onlyCustomer(webhook.customerId);
    const alert = await this.alerts.latest(tx, scope, dedupKey);
    if (!alert) return null;
    const [{ id: webhookId }, { customerId }, now] = [webhook, alert, this.clock.now()];
    const known = await this.tickets.current(tx, webhookId, dedupKey, now);
    const link = withNews(known, news);
    const isSameState = known?.foreignId === link.foreignId && known.state === link.state;
    await this.tickets.keep(tx, { webhookId, dedupKey, customerId, ...link, since: isSameState ? known.since : now });

    const system = webhook.format === 'zammad' ? 'zammad' : 'psa';
    const state = link.state === 'merged' ? 'closed' : link.state;
    const ticket: Ticket = { system, id: link.number, state, ...(link.url !== null && { url: link.url }) };
    // A ticket that a person or another receiver has linked stays.
    const isOwn = alert.ticket === null || [known?.number, link.number].includes(alert.ticket.id);
    if (isOwn && !isDeepStrictEqual(alert.ticket, ticket)) {
      await this.alerts.linkTicket(tx, alert.id, ticket);
      const data = { alertId: alert.id, ticket: `${system} ${link.number} (${link.state})` };
      await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'alert.ticket-changed', data });
    }
    return link.state === 'closed' && !isSameState ? { ...alert, ticket } : null;
  }
}
