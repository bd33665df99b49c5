import { count, flag, id, instant, table, text, word, type Row } from '../platform/database/table.ts';

export const Customer = table('customers', {
  id: id().primary(),
  name: word(),
  /** For searching and sorting. The store sets it. */
  foldedName: text().nullable().optional(),
  /** Changes of many clusters, and changes that cannot be undone, need a second person's approval. */
  requiresApproval: flag().default(false),
  /** For the MSP only, such as whom to call. */
  notes: text().nullable(),
  version: count(),
  createdAt: instant(),
  updatedAt: instant(),
});
export type Customer = Row<typeof Customer>;

/** The customer's id in another system, such as a ticket system or an inventory. */
export const CustomerRef = table('customer_refs', {
  id: id().primary(),
  customerId: id().indexed(),
  system: word(),
  ref: word(),
}).unique(['system', 'ref']);
export type CustomerRef = Row<typeof CustomerRef>;
