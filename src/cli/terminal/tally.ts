import type { VoteState } from '../../../client/umpire.ts';
import { marksOf, type Pictured } from '../../../client/vote-marks.ts';

/** The shapes that need no colour to be understood. */
const SHAPES = {
  unicode: {
    node: { there: '■', weak: '▣', missing: '□', unknown: '?' },
    arbiter: { there: '◆', weak: '◈', missing: '◇', unknown: '?' },
    line: '│',
    ok: '●',
    'at-risk': '▲',
    lost: '✖',
    unknown: '◌',
  },
  ascii: {
    node: { there: '#', weak: '+', missing: '-', unknown: '?' },
    arbiter: { there: '@', weak: '%', missing: '.', unknown: '?' },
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
export const tally = (vote: Pictured, deviceVotes: number): string => {
  const { expected, total, quorum, qdevice } = vote.votes;
  if (expected === null || total === null || quorum === null) return '?';
  const cast = qdevice ?? 0;
  if (expected > MOST_MARKS) return `${total - cast}+${cast} of ${expected}`;
  const shapes = shapesOfLocale();
  const marks = marksOf(vote, deviceVotes)
    .map(({ voter, look }) => shapes[voter][look])
    .join('');
  return `${marks.slice(0, quorum)}${shapes.line}${marks.slice(quorum)}`;
};

export const stateLabel = (state: VoteState): string => `${shapesOfLocale()[state]} ${state.replace('-', ' ')}`;
