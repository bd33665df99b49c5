import type { Finding } from '../kernel/finding.ts';
import type { RenewalReason } from './rules/reasons.ts';
import { count, id, instant, json, table, text, word, type Row } from '../platform/database/table.ts';

/** `resting`: no certificate needs replacing. `due`: at least one does. `asked`: a job was requested. */
export type RenewalState = 'resting' | 'due' | 'asked';
/** What a due target waits for: its schedule to open, the pause after a failure, its turn, or its job. */
export type WaitsFor = 'schedule' | 'back_off' | 'turn' | 'job';

/**
 * When the certificates of one target have to be replaced, as of the last evaluation. Each evaluation derives it again from
 * certificates, policies and schedules; only failures, pause and job are stored nowhere else.
 */
export const Renewal = table('renewals', {
  /** The cluster's or the qnetd instance's id. */
  id: id().primary(),
  kind: word<'cluster' | 'instance'>(),
  customerId: id().nullable().indexed(),
  arbiterId: id().indexed(),
  state: word<RenewalState>(),
  /** Why it is due; while it rests, why it will be. */
  reason: word<RenewalReason>().nullable(),
  since: instant().nullable(),
  dueAt: instant().nullable(),
  message: text().nullable(),
  /** Serial numbers of the certificates that are due. */
  serials: json<readonly string[]>(),
  dueCount: count(),
  /** Lower ranks begin first when not all targets can begin at once. */
  rank: count(),
  /** When the first of its certificates expires. */
  endsAt: instant().nullable(),
  lastCallAt: instant().nullable(),
  windowMs: count(),
  waitsFor: word<WaitsFor>().nullable(),
  /** When a rotation may be requested; null while none is due. */
  readyAt: instant().nullable().indexed(),
  /** When it is evaluated next. */
  nextCheckAt: instant().named('look_at').indexed(),
  /** Consecutive rotations that were refused or undone. */
  failures: count(),
  heldUntil: instant().nullable(),
  /** Why it is due, and the state of its vote. When this changes, the failures are forgotten. */
  essence: text().nullable(),
  /** The last job that was requested. */
  jobId: id().nullable(),
  askedAt: instant().nullable(),
  /** Why the last one was refused or undone. */
  finding: json<Finding>().nullable(),
  version: count(),
  updatedAt: instant(),
});
export type Renewal = Row<typeof Renewal>;
