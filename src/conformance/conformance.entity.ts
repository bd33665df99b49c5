import type { ConformanceState, StoredCheck } from './rules/judge.ts';
import { count, id, instant, json, table, word, type Row } from '../platform/database/table.ts';

/** The last check results of a cluster or an arbiter. */
export const ConformanceRow = table('conformance_results', {
  /** The cluster's or the arbiter's id. */
  subjectId: id().primary(),
  kind: word<'cluster' | 'arbiter'>(),
  /** null for an arbiter, which belongs to the MSP. */
  customerId: id().nullable().indexed(),
  arbiterId: id(),
  state: word<ConformanceState>(),
  /** The number of checks that have failed, are unknown, and are only due. */
  failed: count(),
  unseen: count(),
  due: count().default(0),
  checks: json<readonly StoredCheck[]>(),
  checkedAt: instant(),
  nextAt: instant(),
  /** When its alerts must next be evaluated: right after a check, or when the passing of time can change one; null for never. */
  evaluateAt: instant().nullable().indexed(),
})
  .index(['subjectId'], { name: 'not_conformant', where: `state <> 'conformant'` })
  .index(['kind'], { name: 'conformance_due', where: 'due > 0' });
export type ConformanceRow = Row<typeof ConformanceRow>;
