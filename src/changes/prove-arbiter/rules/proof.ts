/** Each is named after the job that carries it out. */
export const TEST_KINDS = ['prove-arbiter', 'sync-standby'] as const;
export type TestKind = (typeof TEST_KINDS)[number];

/** `unfinished`: it is running, or was interrupted. */
export const PROOF_OUTCOMES = ['passed', 'failed', 'unfinished'] as const;
export type ProofOutcome = (typeof PROOF_OUTCOMES)[number];
