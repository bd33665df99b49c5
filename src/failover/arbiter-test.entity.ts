import type { Finding } from '../kernel/finding.ts';
import { id, instant, json, table, word, type Row } from '../platform/database/table.ts';
import type { TestKind } from './rules/test-result.ts';

/** The latest proof of an instance, or the latest test of its copy on the standby. Earlier ones are among the proofs. */
export const ArbiterTest = table('arbiter_tests', {
  instanceId: id().primary(),
  kind: word<TestKind>().primary(),
  jobId: id().nullable(),
  finding: json<Finding>().nullable(),
  tested: word().nullable(),
  at: instant(),
});
export type ArbiterTest = Row<typeof ArbiterTest>;
