import { count, flag, id, instant, table, text, word, type Row } from '../../platform/database/table.ts';

/** A maintenance window for exactly one of: a cluster, all clusters of a customer, all clusters of an arbiter. */
export const MaintenanceWindowRow = table('maintenance_windows', {
  id: id().primary(),
  /** The customer that it is for, or whose cluster it is for; null for an arbiter, which belongs to the MSP. */
  customerId: id().nullable().indexed(),
  clusterId: id().nullable().indexed(),
  arbiterId: id().nullable().indexed(),
  from: instant().named('from_at').indexed({ name: 'maintenance_windows_by_begin' }),
  /** Exclusive. Ending a window early moves this. */
  to: instant().named('to_at').indexed(),
  reason: text(),
  /** A customer's token has written the reason. */
  byCustomer: flag().nullable().optional(),
  /** Only then does it excuse a lost quorum, and guests that are down. */
  stopsCluster: flag().default(false),
  allowsRenewals: flag().default(false),
  version: count(),
  createdAt: instant(),
  /** The name of the node for whose reboot lock, or maintenance mode in HA, Umpire has opened it. */
  haNode: word().nullable(),
  lockId: id().nullable(),
  /** Only on that node's newest window, while the lock or the mode lasts. `dismissed`: a person or lost guests have ended it, so no other follows. */
  haRequest: word<'followed' | 'dismissed'>().nullable(),
}).index(['haRequest'], { name: 'windows_requested', where: 'ha_request IS NOT NULL' });
export type MaintenanceWindowRow = Row<typeof MaintenanceWindowRow>;
