import type { TestKind } from '../../changes/rules/jobs/proof.ts';
import { type Finding, error, warning } from '../../kernel/finding.ts';
import type { Recurrence } from '../../kernel/schedule.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { qnetdArguments } from '../../changes/steps/former-hosts/rules/needs.ts';

export type { TestKind } from '../../changes/rules/jobs/proof.ts';

export interface TestResult {
  /** null if it passed without a job, or if no job could begin. */
  readonly jobId: string | null;
  /** Why it failed; null if it passed. */
  readonly finding: Finding | null;
  /** For a standby: which host was tested, with which contents. */
  readonly tested: string | null;
  readonly at: Instant;
}

export interface TestSituation {
  readonly last: TestResult | null;
  /** What a test of the standby would test now; null for a proof. */
  readonly toTest: string | null;
  /** null if there are no regular tests. */
  readonly schedule: Recurrence | null;
  readonly startedAt: Instant;
  readonly now: Instant;
}

/** A refusal leaves no job behind, so it can be tried again at every check. */
const AGAIN_MS = { refused: 30 * SECOND_MS, failed: HOUR_MS } as const;

/** A test is due on schedule, a while after a failure, and whenever the standby is behind. */
export const isDue = ({ last, toTest, schedule, startedAt, now }: TestSituation): boolean => {
  if (last?.finding && last.jobId === null) return now - last.at >= AGAIN_MS.refused;
  if (toTest !== (last?.tested ?? null)) return true;
  if (last?.finding && now - last.at >= AGAIN_MS.failed) return true;
  return (schedule?.next(last?.at ?? startedAt) ?? Infinity) <= now;
};

/** A test during a restart of the qnetd or its host would fail, and stay an incident for an hour. */
export const mayBeRestarting = (downSince: Instant, now: Instant): boolean => Math.abs(now - downSince) < 5 * MINUTE_MS;

/** Only the schedule asks for such a test, so it needs no job if it passes. */
export const isRoutine = ({ last, toTest }: TestSituation): boolean =>
  !last?.finding && toTest === (last?.tested ?? null);

export const testedOn = (standbyId: string, digest: string): string => `${standbyId} ${digest}`;

/** Whether a job ran this test on that standby. */
export const isAboutStandby = ({ tested }: TestResult, standbyId: string): boolean =>
  tested?.startsWith(testedOn(standbyId, '')) ?? false;

interface StandbyTests {
  readonly arbiter: string;
  readonly standby: { readonly id: string; readonly name: string };
  readonly instances: readonly { readonly id: string; readonly customerId: string | null; readonly port: number }[];
  readonly tests: readonly (TestResult & { readonly instanceId: string; readonly kind: TestKind })[];
  /** A person accepts the failures. */
  readonly ignore: boolean;
}

/** These say why the copy could not be started for a test, not that it would fail. Versions up to 0.5 have stored the first. */
const NOT_TESTED = ['standby_has_address', 'standby_in_use'];
const MAX_FINDINGS = 10;

/**
 * The tests that ran on this standby and failed. One that could not begin proves nothing: the promotion checks for itself that the host
 * answers and is fit.
 */
export const brokenStandby = ({ arbiter, standby, instances, tests, ignore }: StandbyTests): Finding[] =>
  instances
    .flatMap(({ id, customerId, port }) => {
      const test = tests.find(({ instanceId, kind }) => instanceId === id && kind === 'sync-standby');
      if (!test?.finding || !isAboutStandby(test, standby.id) || NOT_TESTED.includes(test.finding.code)) return [];
      const params = { port, cause: test.finding.code, jobId: test.jobId ?? '', detail: test.finding.message };
      if (ignore) return [warning('standby_test_failed', standby.name, params)];
      return [error('standby_test_failed', standby.name, { ...params, qnetd: qnetdArguments(arbiter, customerId) })];
    })
    .slice(0, MAX_FINDINGS);
