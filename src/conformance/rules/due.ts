import type { CheckedNow } from './check.ts';

/** What the history of a check says about the files that Umpire installs. Both are missing for other checks. */
export interface Due {
  /** It fails only because this version of Umpire has other files than the one that last worked on the host. */
  readonly isDue?: true;
  /** The digest of the files when the check was last met or due. */
  readonly acceptedFiles?: string;
}

/** Files that differ from what Umpire wants are due if they have stayed as they were. If they have changed, somebody else has done that. */
export const dueAfter = (
  { result, evidence: { files, mayBeOlder } }: CheckedNow,
  { isDue, acceptedFiles }: Due = {},
): Due => {
  if (typeof files !== 'string') return result === 'unknown' ? { isDue, acceptedFiles } : { acceptedFiles };
  if (result === 'met') return { acceptedFiles: files };
  return mayBeOlder === true && (acceptedFiles ?? files) === files
    ? { isDue: true, acceptedFiles: files }
    : { acceptedFiles };
};
