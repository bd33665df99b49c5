import type { Finding } from '../../kernel/finding.ts';
import type { Recurrence } from '../../kernel/schedule.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';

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
