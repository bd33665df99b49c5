import { id, instant, word } from '../../../platform/database/columns.ts';
import { table, type Row } from '../../../platform/database/table.ts';

/** A time in which a node was known to be out of its cluster. Transitions cannot tell: the state often changes before the cause is known. */
export const NodeOutage = table('node_outages', {
  id: id().primary(),
  clusterId: id().indexed(),
  customerId: id(),
  address: word(),
  from: instant().named('from_at'),
  /** null while it lasts. */
  to: instant().named('to_at').nullable().indexed(),
});
export type NodeOutage = Row<typeof NodeOutage>;
