import { describe, expect, it } from 'vitest';
import type { Sample } from '../lab/record.ts';
import { ACME, done, LINE_BREAK, POWER_CUT, RESET, runOf, SWITCH_RESTART } from './example.ts';
import type { RunRecord } from './record.ts';
import { changesOf } from './samples.ts';
import { trueEventsOf } from './truth.ts';

const eventsOf = (record: RunRecord): string[] =>
  trueEventsOf(ACME, record).map(({ kind, from, to, node, causes = [], savedByVote }) =>
    [kind, from / 1_000, to / 1_000, node, ...causes, savedByVote && 'saved'].filter(Boolean).join(' '),
  );

describe('What really happened', () => {
  it('in a power cut is one loss of quorum and two nodes that are down', () => {
    expect(eventsOf(POWER_CUT)).toEqual([
      'interruption 100 261',
      'no_quorum 100 215',
      'node_down 100 200 acme-1 crashed',
      'node_down 100 261 acme-2 crashed',
      'no_vote 200 215',
    ]);
  });

  it('in a restart of the switch is no quorum and no vote, with no node down', () => {
    expect(eventsOf(SWITCH_RESTART)).toEqual(['interruption 110 178', 'no_quorum 110 178', 'no_vote 110 178']);
  });

  it('in a break of the line is only the missing vote', () => {
    expect(eventsOf(LINE_BREAK)).toEqual(['interruption 110 160', 'no_vote 110 160']);
  });

  it('in a reset is that the vote saved the cluster', () => {
    expect(eventsOf(RESET)).toEqual(['interruption 100 131', 'node_down 100 131 acme-2 crashed saved']);
  });

  it('to a node outside the quorate partition is that it was cut off, and its vote does not count', () => {
    const record = runOf({ 100: 'alone', 150: 'whole' }, { 100: 'inquorate', 150: 'whole' }, []);
    expect(eventsOf(record)).toEqual(['interruption 100 150', 'node_down 100 150 acme-2 cut_off saved']);
  });
});

describe('The samples of a node', () => {
  const quorum = { quorate: true, expectedVotes: 3, totalVotes: 3, quorum: 2, deviceVotes: 1, flags: 0 };
  const sampleAt = (seconds: number): Sample => ({ at: seconds * 1_000, steady: 0, quorum });
  const statesOf = (seconds: number[], crashAt?: number): string[] => {
    const crashes = crashAt === undefined ? [] : [{ ...done('crashed', ['a'], crashAt, 99), begunAt: crashAt * 1_001 }];
    return changesOf('a', seconds.map(sampleAt), crashes, 100_000).map(({ at, state }) => `${at / 1_000} ${state}`);
  };

  it('keep their last answer while corosync stalls', () => {
    expect(statesOf([0, 30, 60, 90])).toEqual(['0 quorate']);
  });

  it('end with its power, also in a stall', () => {
    expect(statesOf([0, 10, 99], 25)).toEqual(['0 quorate', '25 down', '99 quorate']);
  });

  it.each([[[0, 99]], [[0, 30]], [[]]])('prove nothing if the sampler has failed: %j', (seconds) => {
    expect(() => statesOf(seconds)).toThrow('a was not sampled');
  });
});
