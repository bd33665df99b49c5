import type { Vote, VoteCount, VoteState } from '../../../client/umpire.ts';
import { counted } from './text.ts';

/** The shapes that need no colour to be understood. */
const SHAPES = {
  unicode: {
    node: '■',
    noNode: '□',
    arbiter: '◆',
    noArbiter: '◇',
    line: '│',
    ok: '●',
    'at-risk': '▲',
    lost: '✖',
    unknown: '◌',
  },
  ascii: {
    node: '#',
    noNode: '-',
    arbiter: '@',
    noArbiter: '.',
    line: '|',
    ok: '*',
    'at-risk': '!',
    lost: 'x',
    unknown: '?',
  },
} as const;

const MOST_MARKS = 17;

/** Without any locale, a terminal is far more likely to speak UTF-8 than not. */
const shapesOfLocale = (): (typeof SHAPES)[keyof typeof SHAPES] => {
  const { LC_ALL, LC_CTYPE, LANG } = process.env;
  return /utf-?8/i.test(LC_ALL || LC_CTYPE || LANG || 'UTF-8') ? SHAPES.unicode : SHAPES.ascii;
};

/**
 * A vote as a picture, `■■│◆`. The marks before the line are needed for quorum, and those behind it are to spare.
 * @param deviceVotes how many votes the arbiter has when all is well
 */
export const tally = ({ expected, total, quorum, qdevice }: VoteCount, deviceVotes: number): string => {
  if (expected === null || total === null || quorum === null) return '?';
  const cast = qdevice ?? 0;
  const nodes = total - (qdevice ?? 0);
  if (expected > MOST_MARKS) return `${nodes}+${cast} of ${expected}`;
  const shapes = shapesOfLocale();
  const times = (shape: string, count: number): string => shape.repeat(Math.max(0, count));
  const marks =
    times(shapes.node, nodes) +
    times(shapes.arbiter, cast) +
    times(shapes.noNode, expected - Math.max(deviceVotes, cast) - nodes) +
    times(shapes.noArbiter, deviceVotes - cast);
  return `${marks.slice(0, quorum)}${shapes.line}${marks.slice(quorum)}`;
};

export const stateLabel = (state: VoteState): string => `${shapesOfLocale()[state]} ${state.replace('-', ' ')}`;

export const countOf = ({
  state,
  votes: { total, expected, quorum },
  lossesSurvived: { withArbiter },
}: Pick<Vote, 'state' | 'votes' | 'lossesSurvived'>): string => {
  if (total === null || quorum === null) return 'the votes are not known';
  const count = `${total} of ${counted(expected ?? 0, 'vote')}, ${quorum} needed`;
  if (total < quorum) return count;
  if (state === 'unknown' || withArbiter === null) return `${count}, unknown what it survives`;
  return `${count}, survives ${counted(withArbiter, 'loss', 'losses')}`;
};
