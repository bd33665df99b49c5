import { error, type Finding } from '../../../kernel/finding.ts';

/** A node that was not seen with its vote after an undo. */
export interface VotelessNode {
  readonly name: string;
  /** false if it could not be read. */
  readonly isSeen: boolean;
}

const MAX_NAMED = 10;

/** The reason for the undo keeps its code, by which programs and retries go. */
export const withMissingVotes = (reason: Finding | null, subject: string, nodes: readonly VotelessNode[]): Finding => {
  const named = nodes.slice(0, MAX_NAMED);
  const missing = error('vote_not_restored', subject, {
    withoutVote: named.filter(({ isSeen }) => isSeen).map(({ name }) => name),
    notRead: named.filter(({ isSeen }) => !isSeen).map(({ name }) => name),
    moreNodes: nodes.length - named.length,
  });
  if (!reason) return missing;
  return {
    ...reason,
    message: `${reason.message} ${missing.message}`,
    params: { ...reason.params, ...missing.params },
  };
};

export const namesMissingVotes = (finding: Finding | null): boolean => finding?.params['withoutVote'] !== undefined;
