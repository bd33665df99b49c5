import { describe, expect, it } from 'vitest';
import { OPERATIONS } from './operations.ts';
import { RoundQueue } from './round-queue.ts';
import { nameOfShape, roundOf, type Round } from './round.ts';

const rounds = Array.from({ length: 300 }, (_, index) => roundOf(index + 1));
const distinct = (of: (round: Round) => unknown): Set<unknown> => new Set(rounds.flatMap(of));

describe('Rounds', () => {
  it('are the same for the same seed', () => {
    expect(roundOf(17)).toEqual(rounds[16]);
  });

  it('cover every shape, operation and fault, with one to three faults each', () => {
    expect(distinct(({ shape }) => nameOfShape(shape)).size).toBe(8);
    expect(distinct(({ operation }) => operation)).toEqual(new Set(Object.keys(OPERATIONS)));
    expect(distinct(({ faults }) => faults.map(({ name }) => name)).size).toBe(8);
    expect(distinct(({ faults }) => faults.length)).toEqual(new Set([1, 2, 3]));
  });

  it('are each given to one lab, which seldom changes its shape', () => {
    const queue = new RoundQueue(rounds);
    const seeds: number[] = [];
    let labsBuilt = 0;
    for (let turn = 0; turn < rounds.length; turn += 1) {
      const lab = `lab${turn % 6}`;
      const kept = queue.next(lab);
      if (!kept) labsBuilt += 1;
      seeds.push((kept ?? queue.reassign(lab))?.seed ?? 0);
    }
    expect(seeds.toSorted((one, other) => one - other)).toEqual(rounds.map(({ seed }) => seed));
    expect(labsBuilt).toBeLessThan(25);
  });
});
