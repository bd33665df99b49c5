import type { Instant } from '../../../kernel/time.ts';

/** Each is named after the job that carries it out. */
export const TEST_KINDS = ['prove-arbiter', 'sync-standby'] as const;
export type TestKind = (typeof TEST_KINDS)[number];

/** `unfinished`: it is running, or was interrupted. */
export const PROOF_OUTCOMES = ['passed', 'failed', 'unfinished'] as const;
export type ProofOutcome = (typeof PROOF_OUTCOMES)[number];

export const isTestKind = (kind: string): kind is TestKind => TEST_KINDS.some((test) => test === kind);

/** The finished proofs of a period. */
export interface ProofSummary {
  readonly passed: number;
  readonly total: number;
  /** When the last one passed; null if none did. */
  readonly lastPassedAt: Instant | null;
}

export const NO_PROOFS: ProofSummary = { passed: 0, total: 0, lastPassedAt: null };

/** @param later of a period after that of `earlier` */
export const addUp = (earlier: ProofSummary, later: ProofSummary): ProofSummary => ({
  passed: earlier.passed + later.passed,
  total: earlier.total + later.total,
  lastPassedAt: later.lastPassedAt ?? earlier.lastPassedAt,
});
