import type { Finding } from '../../kernel/finding.ts';
import type { Instant } from '../../kernel/time.ts';
import { isAboutStandby, type TestResult } from './test-result.ts';

export const COPY_STATES = ['none', 'copying', 'ready', 'failing'] as const;

/** Whether a second server could take over from Umpire's own. */
export interface CopyStatus {
  readonly state: (typeof COPY_STATES)[number];
  readonly name: string | null;
  readonly backupAt: Instant | null;
  readonly testedAt: Instant | null;
  readonly hasKey: boolean;
  readonly qnetds: { readonly total: number; readonly ready: number };
  readonly finding: Finding | null;
}

export interface CopyEvidence {
  readonly standby: { readonly id: string; readonly name: string };
  readonly copy: Pick<CopyStatus, 'backupAt' | 'testedAt' | 'hasKey' | 'finding'>;
  /** The last test of each qnetd's copy; null if there was none. */
  readonly tests: readonly (TestResult | null)[];
}

export const noCopy = (total: number): CopyStatus => ({
  state: 'none',
  name: null,
  backupAt: null,
  testedAt: null,
  hasKey: false,
  qnetds: { total, ready: 0 },
  finding: null,
});

export const copyStatusOf = ({ standby, copy, tests }: CopyEvidence): CopyStatus => {
  const { backupAt, testedAt, hasKey } = copy;
  const findings = [copy.finding, ...tests.map((test) => test?.finding)];
  const failure = findings.find((finding) => finding?.severity === 'error');
  const ready = tests.filter((test) => test?.finding === null && isAboutStandby(test, standby.id)).length;
  const isComplete = testedAt !== null && ready === tests.length;
  return {
    state: failure ? 'failing' : isComplete ? 'ready' : 'copying',
    name: standby.name,
    backupAt,
    testedAt,
    hasKey,
    qnetds: { total: tests.length, ready },
    finding: failure ?? copy.finding,
  };
};
