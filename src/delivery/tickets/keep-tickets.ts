import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { covers, EVERYTHING, onlyCustomer } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import type { Transaction } from '../../platform/database/database.ts';
import type { Alert } from '../../alerts/alert.entity.ts';
import { AlertsStore } from '../../alerts/alerts.store.ts';
import type { Webhook } from '../webhook.entity.ts';
import type { Incident } from '../../incidents/incident.entity.ts';
import { IncidentsStore } from '../../incidents/incidents.store.ts';
import { MembersStore } from '../../incidents/members.store.ts';
import type { Ticket } from '../../alerts/rules/notice.ts';
import { withNews, type TicketNews } from './rules/ticket.ts';
import { TicketsStore } from './tickets.store.ts';

/** What has one key. An alert that is an incident by itself shares its key with it. */
export interface TicketSubject {
  readonly alert: Alert | null;
  readonly incident: Incident | null;
}

/** Records what a receiver says about its ticket for a problem, and shows it on the alert or the incident. */
@Injectable()
export class KeepTickets {
  constructor(
    private readonly tickets: TicketsStore,
    private readonly alerts: AlertsStore,
    private readonly incidents: IncidentsStore,
    private readonly members: MembersStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** @returns the problem if this has closed its ticket; null otherwise, and if the webhook may not see the problem */
  async run(tx: Transaction, webhook: Webhook, dedupKey: string, news: TicketNews): Promise<TicketSubject | null> {
    const scope = webhook.customerId === null ? EVERYTHING : onlyCustomer(webhook.customerId);
    const alert = await this.alerts.latest(tx, scope, dedupKey);
    const incident = await this.incidents.latest(tx, scope, dedupKey);
    const problem = alert ?? incident;
    if (!problem) return null;
    const { id: webhookId } = webhook;
    const now = this.clock.now();
    const known = await this.tickets.current(tx, webhookId, dedupKey, now);
    const link = withNews(known, news);
    const isSameState = known?.foreignId === link.foreignId && known.state === link.state;
    const customerId = problem.customerId ?? webhook.customerId;
    await this.tickets.keep(tx, { webhookId, dedupKey, customerId, ...link, since: isSameState ? known.since : now });

    const system = webhook.format === 'zammad' ? 'zammad' : 'psa';
    const state = link.state === 'open' ? 'open' : 'closed';
    const ticket: Ticket = { system, id: link.number, state, ...(link.url !== null && { url: link.url }) };
    // A ticket that a person or another receiver has linked stays.
    const takesIt = <T extends Alert | Incident>(one: T | null): one is T =>
      one !== null &&
      covers(scope, one.customerId) &&
      (one.ticket === null || [known?.number, link.number].includes(one.ticket.id)) &&
      !isDeepStrictEqual(one.ticket, ticket);
    const text = `${system} ${link.number} (${link.state})`;
    if (takesIt(alert)) {
      await this.alerts.linkTicket(tx, alert.id, ticket);
      const data = { alertId: alert.id, ticket: text };
      await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'alert.ticket-changed', data });
    }
    if (takesIt(incident)) {
      await this.incidents.linkTicket(tx, incident.id, ticket);
      if (customerId !== null) await this.members.annotate(tx, incident.id, { ticket });
      const data = { incidentId: incident.id, ticket: text };
      await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'incident.ticket-changed', data });
    }
    if (link.state !== 'closed' || isSameState) return null;
    return { alert: alert && { ...alert, ticket }, incident: incident && { ...incident, ticket } };
  }
}
