import type { Finding } from '../../../kernel/finding.ts';
import type { Instant } from '../../../kernel/time.ts';

/** Each is named after the job that carries it out. */
export const TEST_KINDS = ['prove-arbiter', 'sync-standby'] as const;
export type TestKind = (typeof TEST_KINDS)[number];

/** `unfinished`: it is running, or was interrupted. */
export const PROOF_OUTCOMES = ['passed', 'failed', 'unfinished'] as const;
export type ProofOutcome = (typeof PROOF_OUTCOMES)[number];

export const isTestKind = (kind: string): kind is TestKind => TEST_KINDS.some((test) => test === kind);

/** A job that gives the standby a new copy is more than a test. */
export const isOnlyTest = (kind: string, steps: readonly { readonly name: string }[]): boolean =>
  isTestKind(kind) && !steps.some(({ name }) => name === 'record-standby');

/**
 * The steps that may run without a stored job. Each can be repeated, and leaves nothing that must be undone after a crash: the copy that
 * `try-instance` starts admits no node, and ends by itself within a minute.
 */
export const ROUTINE_STEPS: readonly string[] = [
  'renew-settings',
  'admit-nodes',
  'prove-vote',
  'prove-vote-path',
  'park-instance',
  'put-firewall',
  'set-redirect',
  'try-instance',
  'reach-standby',
];

/** The code of the last finding. That is the failure if there was one, because no step follows it. */
export const causeOf = (steps: readonly { readonly finding: Finding | null }[]): string | null =>
  steps.findLast(({ finding }) => finding !== null)?.finding?.code ?? null;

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
