import { marksOf, type Mark, type Pictured } from '../../client/vote-marks.ts';
import type { QuorumFigures, Vote } from '../service/umpire.ts';
import { t } from '../words/translate.ts';
import { countOf } from '../words/vote-words.ts';

const MOST_MARKS = 17;

const NOT_KNOWN = Array<Mark>(3).fill({ voter: 'node', look: 'unknown' });

/**
 * A vote as a picture: squares for nodes, diamonds for the arbiter. The marks before the line are needed; those behind it are to spare.
 * @param deviceVotes how many votes the arbiter has when all is well
 */
export const Tally = ({ deviceVotes, ...vote }: Pictured & { deviceVotes: number }) => {
  const { expected, total, quorum, qdevice } = vote.votes;
  const cast = qdevice ?? 0;
  if ((expected ?? 0) > MOST_MARKS) return <span>{`${(total ?? 0) - cast}+${cast} / ${expected}`}</span>;
  const marks = marksOf(vote, deviceVotes);
  const doubt = marks.some(({ look }) => look === 'weak') ? `. ${t('Something is wrong with a vote.')}` : '';
  const label = countOf(vote.votes) + doubt;
  return (
    <span class="tally" role="img" aria-label={label} title={label}>
      {(marks.length > 0 ? marks : NOT_KNOWN).map(({ voter, look }, at) => (
        <>
          <i class={`${voter} ${look}`} />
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
