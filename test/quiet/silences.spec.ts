import { expect, it } from 'vitest';
import type { RecordedEvent } from './accounts.ts';
import { ACME, BOTH, done, runOf, type Life } from './example.ts';
import { compareWithoutSilences } from './silences.ts';
import { conditionsAt, trueEventsOf } from './truth.ts';

const errorsOf = (
  life: Life,
  noVote: readonly [number, number] | null,
  own: readonly RecordedEvent[] = [],
): string[] => {
  const run = runOf(life, life, own.length > 0 ? [done('crashed', BOTH, 100, 200)] : []);
  const truth = trueEventsOf(ACME, run).filter(({ kind }) => kind === 'no_vote');
  const recorded = noVote ? [{ kind: 'no_vote', from: noVote[0] * 1_000, to: noVote[1] * 1_000 } as const] : [];
  return compareWithoutSilences(recorded, truth, own, conditionsAt(ACME, run)).map(({ error }) => error);
};

it('What a crash has ended may end at its earlier bound, but not before, and not without bounds', () => {
  const life: Life = { 20: 'no vote', 100: 'down', 200: 'whole' };
  const exact = { kind: 'node_down', node: 'acme-1', from: 60_000, to: 200_000 } as const;
  const bounded = { ...exact, fromLatest: 190_000 };
  expect(errorsOf(life, [20, 60], [bounded])).toEqual([]);
  expect(errorsOf(life, [20, 45], [bounded])).toEqual(['misdated']);
  expect(errorsOf(life, [20, 60], [exact])).toEqual(['misdated']);
});

it('A missing vote may go unrecorded for one attempt of the device, and no longer', () => {
  expect(errorsOf({ 20: 'no vote', 32: 'whole' }, null)).toEqual([]);
  expect(errorsOf({ 20: 'no vote', 34: 'whole' }, null)).toEqual(['missed']);
  expect(errorsOf({ 20: 'no vote', 90: 'whole' }, [32, 90])).toEqual([]);
  expect(errorsOf({ 20: 'no vote', 90: 'whole' }, [34, 90])).toEqual(['misdated']);
});
