import type { TestKind, TestResult } from '../../failover/rules/test-result.ts';
import type { Action } from '../../kernel/action.ts';
import type { Finding } from '../../kernel/finding.ts';
import { iso, type Instant } from '../../kernel/time.ts';
import { metIf, type Check, type CheckVerdict } from './check.ts';

interface TestSeen extends TestResult {
  /** Runs the test again. */
  readonly repeat: Action;
}

const verdictOf = ({ at, jobId, finding, repeat }: TestSeen): CheckVerdict =>
  metIf(
    finding === null,
    { mend: finding?.message ?? '', action: repeat },
    { testedAt: iso(at), jobId, cause: finding?.code ?? null },
  );

/** The results of tests as evidence. An instance has each of these checks from its first such test on. */
export const TEST_CHECKS: Readonly<Record<TestKind, Check<TestSeen>>> = {
  'prove-arbiter': {
    code: 'split_decided',
    check: verdictOf,
  },
  'sync-standby': {
    code: 'standby_ready',
    check: verdictOf,
  },
};

/** A warning does not keep the standby from taking over. */
export const COPY_CHECK: Check<{ readonly testedAt: Instant; readonly finding: Finding | null }> = {
  code: 'standby_copy_ready',
  check: ({ testedAt, finding }) =>
    metIf(finding?.severity !== 'error', finding?.message ?? '', {
      testedAt: iso(testedAt),
      cause: finding?.code ?? null,
    }),
};
