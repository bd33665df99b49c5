import { describe, expect, it } from 'vitest';
import type { Vote, WhatIf } from '../../../client/umpire.ts';
import { marksOf, type Mark } from '../../../client/vote-marks.ts';
import type { NodeId } from '../../../src/kernel/names.ts';
import { voteState } from '../../../src/votes/rules/evaluate-vote.ts';
import type { ClusterViews } from '../../../src/votes/rules/views.ts';
import { answerWhatIf } from '../../../src/votes/rules/what-if-answer.ts';
import { ARBITER, bestOf, seatsOf, type Choice, type Voter } from '../../../web/pages/cluster/seating.ts';
import { singleFaults } from '../votes/rules/faulty-worlds.ts';
import { subsetsOf, world, type Condition } from '../votes/rules/worlds.ts';

const NOW: Choice = { from: 'now', failing: [] };

const nodesOf = (nodeCount: number): number[] => Array.from({ length: nodeCount }, (_, at) => at + 1);

/** Any nodes down, no device or one disconnected, the first node cut off or not, with and without the arbiter. */
const conditionsOf = (nodeCount: number): Condition[] =>
  subsetsOf(nodesOf(nodeCount)).flatMap((down) => {
    const up = nodesOf(nodeCount).filter((id) => !down.includes(id));
    const splits = up.length > 1 ? [undefined, [up.slice(0, 1), up.slice(1)]] : [undefined];
    return splits.flatMap((partitions): Condition[] => [
      { nodeCount, down, partitions, arbiter: 'down' },
      ...[[], up.slice(0, 1), up.slice(-1), up].map((disconnected) => ({ nodeCount, down, partitions, disconnected })),
    ]);
  });

const WORLDS: readonly (readonly [name: string, views: ClusterViews])[] = [
  ...[2, 3, 4].flatMap(conditionsOf).map((condition) => [JSON.stringify(condition), world(condition)] as const),
  ...singleFaults.map(({ world: name, fault }) => [name, fault(world({ nodeCount: 4 }))] as const),
];

const voteOf = (views: ClusterViews): Vote => voteState(views) as object as Vote;
const deviceVotesOf = ({ inventory }: ClusterViews): number => inventory.device?.votes ?? 0;

const answerTo = (views: ClusterViews, { from, failing }: Choice): WhatIf => {
  const down = failing.filter((voter) => voter !== ARBITER) as NodeId[];
  const result = answerWhatIf(views, from, { down, isArbiterDown: failing.includes(ARBITER) });
  if (!result.ok) throw new Error(result.findings[0]?.message);
  return result.value as object as WhatIf;
};

type Picture = readonly Pick<Mark, 'look'>[];

const isFilled = ({ look }: Picture[number]): boolean => look === 'there' || look === 'weak';
const fullIn = (picture: Picture): number => picture.filter(({ look }) => look === 'there').length;

/** As many are filled as the words count, without a gap before the line. */
const expectCount = (picture: Picture, total: number, name: string): void =>
  expect(picture.map(isFilled), name).toEqual(picture.map((_, at) => at < total));

describe('the picture of a vote', () => {
  it('is tested in every state', () => {
    expect(new Set(WORLDS.map(([, views]) => voteOf(views).state)).size).toBe(4);
  });

  it('agrees with the state, the count and the losses beside it, small and large', () => {
    for (const [name, views] of WORLDS) {
      const vote = voteOf(views);
      const { state, votes, lossesSurvived } = vote;
      const [total, quorum] = [votes.total ?? 0, votes.quorum ?? 1];
      for (const picture of [marksOf(vote, deviceVotesOf(views)), seatsOf(vote, deviceVotesOf(views), NOW)]) {
        expectCount(picture, total, name);
        expect(picture.length > 0 && fullIn(picture) === picture.length, name).toBe(state === 'ok');
        if (state === 'lost') expect(fullIn(picture), name).toBeLessThan(quorum);
        else expect(fullIn(picture) - quorum, name).toBeLessThanOrEqual(lossesSurvived.withArbiter ?? 0);
      }
    }
  });

  it('agrees with the answer to every question about a failure', () => {
    for (const [name, views] of WORLDS) {
      const vote = voteOf(views);
      const voters: Voter[] = [...vote.nodes.flatMap(({ nodeId }) => nodeId ?? []).slice(0, 2), ARBITER];
      const fromNow = subsetsOf(voters).map((failing): Choice => ({ from: 'now', failing }));
      const fromHealthy = [[], voters.slice(0, 1)].map((failing): Choice => ({ from: 'healthy', failing }));
      for (const choice of [...fromNow.slice(1), ...fromHealthy]) {
        const answer = answerTo(views, choice);
        const seats = seatsOf(vote, deviceVotesOf(views), choice, answer);
        const about = `${name} ${JSON.stringify(choice)}`;
        expectCount(seats, bestOf(answer).votes.total, about);
        expect(fullIn(seats) >= answer.quorum, about).toBe(answer.verdict === 'keeps-quorum');
        const failed = seats.filter(({ voter }) => voter !== null && choice.failing.includes(voter));
        expect(failed.filter(isFilled), about).toEqual([]);
      }
    }
  });

  it('does not count the arbiter for a last node whose device is stopped', () => {
    const views = world({ nodeCount: 2, disconnected: [1] });
    const choice: Choice = { from: 'now', failing: [2] };
    expect(seatsOf(voteOf(views), 1, NOW).at(-1)).toEqual({ voter: ARBITER, look: 'weak', note: 'votes-for-some' });
    expect(seatsOf(voteOf(views), 1, choice, answerTo(views, choice))).toEqual([
      { voter: 1, look: 'there', note: 'lacks-vote' },
      { voter: 2, look: 'missing', note: 'if-fails' },
      { voter: ARBITER, look: 'missing', note: 'would-not-count' },
    ]);
  });

  it('claims nothing until the answer has arrived', () => {
    const seats = seatsOf(voteOf(world({ nodeCount: 2 })), 1, { from: 'now', failing: [2] });
    expect(seats.map(({ look }) => look)).toEqual(['unknown', 'unknown', 'missing']);
  });
});

it('calls a node missing, and not unknown, if the cluster has stopped without it', () => {
  const views = world({ nodeCount: 2, down: [2], arbiter: 'down' });
  expect(seatsOf(voteOf(views), 1, NOW)).toContainEqual({ voter: 2, look: 'unknown', note: 'missing' });
});
