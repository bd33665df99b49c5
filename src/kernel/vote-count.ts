export interface CountedVote {
  readonly state: string;
  readonly votes: Readonly<Record<'expected' | 'total' | 'quorum', number | null>>;
  readonly lossesSurvived: { readonly withArbiter: number | null };
}

/** "3 of 3 votes, 2 needed, survives 1 loss" */
export const countOf = ({
  state,
  votes: { total, expected, quorum },
  lossesSurvived: { withArbiter },
}: CountedVote): string => {
  if (total === null || quorum === null) return 'the votes are not known';
  const count = `${total} of ${expected ?? 0} ${expected === 1 ? 'vote' : 'votes'}, ${quorum} needed`;
  if (total < quorum) return count;
  if (state === 'unknown' || withArbiter === null) return `${count}, unknown what it survives`;
  return `${count}, survives ${withArbiter} ${withArbiter === 1 ? 'loss' : 'losses'}`;
};
