import { count, id, instant, text } from '../../platform/database/columns.ts';
import { table, type Row } from '../../platform/database/table.ts';

/** A maintenance window for exactly one of: a cluster, all clusters of a customer, all clusters of an arbiter. */
export const MaintenanceWindowRow = table('maintenance_windows', {
  id: id().primary(),
  /** The customer that it is for, or whose cluster it is for; null for an arbiter, which belongs to the MSP. */
  customerId: id().nullable().indexed(),
  clusterId: id().nullable().indexed(),
  arbiterId: id().nullable().indexed(),
  from: instant().named('from_at'),
  /** Exclusive. Ending a window early moves this. */
  to: instant().named('to_at').indexed(),
  reason: text(),
  version: count(),
  createdAt: instant(),
});
export type MaintenanceWindowRow = Row<typeof MaintenanceWindowRow>;
