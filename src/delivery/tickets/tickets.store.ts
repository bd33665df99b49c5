import { Injectable } from '@nestjs/common';
import { mayReopen } from '../../alerts/rules/notice.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { TicketRow } from './ticket.entity.ts';

/** The methods take no scope, because callers have found the webhook before. */
@Injectable()
export class TicketsStore {
  /** The ticket that the next message about a problem belongs to. */
  async current(session: Session, webhookId: string, dedupKey: string, now: Instant): Promise<TicketRow | null> {
    const ticket = await session.manager.findOneBy(TicketRow, { webhookId, dedupKey });
    return ticket && (ticket.state === 'open' || mayReopen(ticket.since, now)) ? ticket : null;
  }

  /** A ticket system may put several problems on one ticket. */
  async problemsOn(session: Session, webhookId: string, foreignId: string): Promise<string[]> {
    return (await session.manager.findBy(TicketRow, { webhookId, foreignId })).map(({ dedupKey }) => dedupKey);
  }

  async keep(tx: Transaction, ticket: TicketRow): Promise<void> {
    await tx.manager.upsert(TicketRow, ticket, ['webhookId', 'dedupKey']);
  }

  async forget(tx: Transaction, which: { readonly webhookId: string; readonly dedupKey?: string }): Promise<void> {
    await tx.manager.delete(TicketRow, which);
  }
}
