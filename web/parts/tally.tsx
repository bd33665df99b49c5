import type { QuorumFigures, Vote, VoteCount } from '../service/umpire.ts';
import { t } from '../words/translate.ts';
import { countOf } from '../words/vote-words.ts';

const MOST_MARKS = 17;

const times = (kind: string, count: number): string[] => Array<string>(Math.max(0, count)).fill(kind);

/**
 * A vote as a picture: squares for nodes, diamonds for the arbiter. The marks before the line are needed; those behind it are to spare.
 * @param deviceVotes how many votes the arbiter has when all is well
 */
export const Tally = ({ votes, deviceVotes }: { votes: VoteCount; deviceVotes: number }) => {
  const { expected, total, quorum } = votes;
  const cast = votes.qdevice ?? 0;
  const nodes = (total ?? 0) - cast;
  if ((expected ?? 0) > MOST_MARKS) return <span>{`${nodes}+${cast} / ${expected}`}</span>;
  const marks =
    expected === null || total === null
      ? times('maybe', 3)
      : [
          ...times('', nodes),
          ...times('a', cast),
          ...times('no', expected - Math.max(deviceVotes, cast) - nodes),
          ...times('a no', deviceVotes - cast),
        ];
  return (
    <span class="tally" role="img" aria-label={countOf(votes)} title={countOf(votes)}>
      {marks.map((kind, at) => (
        <>
          <i class={kind} />
          {at + 1 === quorum && <b />}
        </>
      ))}
    </span>
  );
};

/** How many more nodes a cluster can lose. */
export const Losses = ({ of: { withArbiter, withoutArbiter } }: { of: Vote['lossesSurvived'] }) => (
  <>
    {withArbiter}{' '}
    {withoutArbiter !== null && withoutArbiter !== withArbiter && (
      <span class="soft">{t('({n} without the arbiter)', { n: withoutArbiter })}</span>
    )}
  </>
);

export const PlannedTally = ({
  of: { expectedVotes: expected, quorum, nodeVotes, qdeviceVotes: qdevice },
}: {
  of: QuorumFigures;
}) => <Tally votes={{ expected, quorum, qdevice, total: nodeVotes + qdevice }} deviceVotes={qdevice} />;
