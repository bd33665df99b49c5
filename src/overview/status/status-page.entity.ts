import { id, instant, table, word, type Row } from '../../platform/database/table.ts';

/** Anyone with the key can see the names and states of this customer's clusters. */
export const StatusPageRow = table('status_pages', {
  customerId: id().primary(),
  keyHash: word().indexed({ unique: true }),
  createdAt: instant(),
});
export type StatusPageRow = Row<typeof StatusPageRow>;
