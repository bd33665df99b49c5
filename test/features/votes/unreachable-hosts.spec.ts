import { describe, expect, it } from 'vitest';
import { UnreachableHosts } from '../../../src/votes/watch/watch-votes.ts';

/** The beats at which a host is checked, given whether it answers. */
const asked = (patience: UnreachableHosts, answers: readonly boolean[]): string =>
  answers
    .map((wasReached) => {
      if (!patience.isDue('host')) return '-';
      patience.record('host', wasReached);
      return 'x';
    })
    .join('');

const times = (count: number, answer: boolean): boolean[] => Array.from({ length: count }, () => answer);

describe('a monitored host', () => {
  it('is checked at every beat while it answers, and after a single failure', () => {
    expect(asked(new UnreachableHosts(), [true, true, false, true, false, true])).toBe('xxxxxx');
  });

  it('is checked at every other beat after two failures in a row', () => {
    expect(asked(new UnreachableHosts(), times(8, false))).toBe('xx-x-x-x');
  });

  it('is checked at every beat again as soon as it answers', () => {
    const patience = new UnreachableHosts();
    asked(patience, times(4, false));
    expect(asked(patience, times(5, true))).toBe('-xxxx');
  });

  it('does not affect other hosts while it is unreachable', () => {
    const patience = new UnreachableHosts();
    asked(patience, times(2, false));
    expect(patience.isDue('another')).toBe(true);
  });
});
