import type { TestKind, TestResult } from '../../failover/rules/test-result.ts';
import { iso } from '../../kernel/time.ts';
import { metIf, type Check, type Verdict } from './check.ts';

const verdictOf = ({ at, jobId, finding }: TestResult): Verdict =>
  metIf(finding === null, finding?.message ?? '', { testedAt: iso(at), jobId, cause: finding?.code ?? null });

/** The results of tests as evidence. An instance has each of these checks from its first such test on. */
export const TEST_CHECKS: Readonly<Record<TestKind, Check<TestResult>>> = {
  'prove-arbiter': {
    code: 'split_decided',
    check: verdictOf,
  },
  'sync-standby': {
    code: 'standby_ready',
    check: verdictOf,
  },
};
