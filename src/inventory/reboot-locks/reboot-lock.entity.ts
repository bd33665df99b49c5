import type { Party } from '../../access/approvals/approval.entity.ts';
import type { Finding } from '../../kernel/finding.ts';
import { optional } from '../../platform/database/index-choice.ts';
import { count, flag, id, instant, json, table, text, word, type Row } from '../../platform/database/table.ts';
import type { Drain, LockState } from './rules/known-lock.ts';

/** The right to upgrade and reboot one node of a cluster (invariant 55). It outlives its cluster, as history. */
export const RebootLock = table('reboot_locks', {
  id: id().primary(),
  customerId: id().indexed(),
  clusterId: id().indexed(),
  /** The cluster's id until the lock ends. The index allows only one, whatever the processes do. */
  heldClusterId: id().nullable().indexed({ name: 'reboot_locks_held', unique: true }),
  /** The inventory id. */
  nodeId: id(),
  nodeName: word(),
  state: word<LockState>(),
  askedBy: json<Party>(),
  /** Tells apart the programs that share a token. */
  owner: text().nullable(),
  /** Whether the release needs another boot id. */
  reboots: flag(),
  /** The ids of the guests that may be stopped if they cannot move. */
  mayStop: json<readonly number[]>(),
  /** Its latest job. The id is stored before the job is requested, so that no restart requests it twice. */
  jobId: id(),
  drain: json<Drain>().nullable(),
  /** Why the drain has failed. */
  failure: json<readonly Finding[]>(),
  /** What it waits for, or what its owner should know. */
  findings: json<readonly Finding[]>(),
  isBroken: flag(),
  version: count(),
  createdAt: instant().indexed(),
  grantedAt: instant().nullable(),
  /** From then on it is overdue, which is an incident and permits nothing. */
  dueAt: instant(),
  endedAt: instant().nullable().indexed(),
}).index(['state', 'id'], { name: 'reboot_locks_by_state', where: optional('state') });
export type RebootLock = Row<typeof RebootLock>;
