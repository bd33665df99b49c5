import { qnetdArguments } from '../../changes/steps/former-hosts/rules/needs.ts';
import { error, warning, type Finding } from '../../kernel/finding.ts';
import { isAboutStandby, type TestKind, type TestResult } from './test-result.ts';

export interface StandbyTests {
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
