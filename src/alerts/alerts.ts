import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { demandMatch, demandWritten } from '../kernel/expected-version.ts';
import { notFound } from '../kernel/refusal.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database, type Session } from '../platform/database/database.ts';
import { PruneHistory } from '../votes/prune-history.ts';
import type { Alert } from './alert.entity.ts';
import type { TicketChange } from './alerts.schema.ts';
import { AlertsStore } from './alerts.store.ts';

@Injectable()
export class Alerts implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly alerts: AlertsStore,
    private readonly audit: AuditStore,
    private readonly history: PruneHistory,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /** Resolved alerts are deleted together with the vote history that explains them. */
  onModuleInit(): void {
    const { transitionsDays } = this.config;
    this.history.register(transitionsDays, (tx, before, limit) => this.alerts.pruneResolved(tx, before, limit));
  }

  /** @throws Refusal when there is no such alert within the caller's scope */
  async get({ scope }: Caller, id: string, session: Session = this.database.read): Promise<Alert> {
    const alert = await this.alerts.find(session, scope, id);
    if (!alert) throw notFound('alert');
    return alert;
  }

  /** Links an open or resolved alert to its ticket. Sends no notice, because the ticket system already knows. */
  async setTicket(caller: Caller, id: string, ifMatch: string | undefined, { ticket }: TicketChange): Promise<Alert> {
    return this.database.write(async (tx) => {
      const before = await this.get(caller, id, tx);
      demandMatch(ifMatch, before.version);
      const after = { ...before, ticket, version: before.version + 1 };
      demandWritten(await this.alerts.changeTicket(tx, after, before.version));
      await this.audit.record(tx, caller.actor, before.customerId, {
        kind: 'alert.ticket-changed',
        data: { alertId: id, ticket: ticket && `${ticket.system} ${ticket.id}` },
      });
      return after;
    });
  }
}
