const LOCK_JOB_KINDS: readonly string[] = ['drain-node', 'return-node'];

/** It only moves guests, so it explains no fault of the vote. And its lock tells how it has ended. */
export const isJobOfLock = ({ kind }: { readonly kind: string }): boolean => LOCK_JOB_KINDS.includes(kind);
