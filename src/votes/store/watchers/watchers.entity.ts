import { id, instant, table, word, type Row } from '../../../platform/database/table.ts';

/** Which process watches an arbiter and its clusters. Empty on SQLite. */
export const WatchLease = table('watch_leases', {
  arbiterId: id().primary(),
  processId: id(),
  /** By the clock of the database server. */
  expiresAt: instant(),
});
export type WatchLease = Row<typeof WatchLease>;

/** An extra check that waits for the process that watches the arbiter. Empty on SQLite. */
export const CheckRequest = table('check_requests', {
  arbiterId: id().primary(),
  name: word().primary(),
  subjectId: id().primary(),
});
export type CheckRequest = Row<typeof CheckRequest>;
