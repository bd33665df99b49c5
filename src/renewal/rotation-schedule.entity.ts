import { count, flag, id, instant, table, text, word, type Row } from '../platform/database/table.ts';

/** When automatic rotations may begin: for one cluster, one arbiter, all clusters of a customer, or everything. */
export const RotationSchedule = table('rotation_schedules', {
  id: id().primary(),
  /** The customer that it is for, or whose cluster it is for; null for an arbiter and for everything. */
  customerId: id().nullable().indexed(),
  clusterId: id().nullable().indexed(),
  arbiterId: id().nullable().indexed(),
  reason: text(),
  /** A customer's token has written the reason. */
  byCustomer: flag().nullable().optional(),
  cron: word(),
  timeZone: word(),
  durationMinutes: count(),
  version: count(),
  createdAt: instant(),
});
export type RotationSchedule = Row<typeof RotationSchedule>;
