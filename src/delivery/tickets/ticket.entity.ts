import { id, instant, table, text, word, type Row } from '../../platform/database/table.ts';
import type { TicketLink } from './rules/ticket.ts';

/** The latest ticket of a webhook's receiver for a problem. An alert shows only one, but each receiver keeps its own. */
export const TicketRow = table('tickets', {
  webhookId: id().primary(),
  dedupKey: word().primary(),
  /** That of the alert. */
  customerId: id().nullable(),
  foreignId: word(),
  number: word(),
  state: word<TicketLink['state']>(),
  url: text().nullable(),
  /** When it entered its state. */
  since: instant(),
})
  .index(['customerId'], { name: 'tickets_by_customer' })
  .index(['webhookId', 'foreignId']);
export type TicketRow = Row<typeof TicketRow>;
