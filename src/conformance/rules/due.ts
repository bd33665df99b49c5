import type { CheckedNow, CheckResult } from './check.ts';

/** What the history of a check says about the files that Umpire installs. Both are missing for other checks. */
export interface Due {
  /** It fails only because this version of Umpire has other files than the one that last worked on the host. */
  readonly isDue?: true;
  /** The digest of the files when the check was last met or due. */
  readonly acceptedFiles?: string;
}

/** What a result counts as. A check that is only due has not failed: nobody has done anything wrong. */
export type CheckOutcome = CheckResult | 'due';

export const outcomeOf = ({ result, isDue }: Pick<CheckedNow, 'result'> & Due): CheckOutcome =>
  result === 'failed' && isDue ? 'due' : result;

/**
 * Files that differ from what Umpire wants are due if they have stayed as they were. If they have changed, somebody else has done that.
 * A check takes part by putting these into its evidence:
 * - `files`: their digest, or `none`
 * - `mayBeOlder`: whether an earlier version of Umpire may have left the host like this
 * - `isReleased`, if the check can tell: whether an earlier release has installed exactly these files
 */
export const dueAfter = (
  { result, evidence: { files, mayBeOlder, isReleased } }: CheckedNow,
  { isDue, acceptedFiles }: Due = {},
): Due => {
  if (typeof files !== 'string') return result === 'unknown' ? { isDue, acceptedFiles } : { acceptedFiles };
  if (result === 'met') return { acceptedFiles: files };
  const isUnchanged = acceptedFiles === undefined ? isReleased !== false : acceptedFiles === files;
  // The earlier release may have been upgraded before it had checked the files that it had just installed.
  const wasInstalledSince = acceptedFiles === 'none' && isReleased === true;
  return mayBeOlder === true && (isUnchanged || wasInstalledSince)
    ? { isDue: true, acceptedFiles: files }
    : { acceptedFiles };
};
