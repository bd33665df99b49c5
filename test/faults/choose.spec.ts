import { describe, expect, it } from 'vitest';
import { cellsOf, idOf, type Cell, type KindPlan } from './cell.ts';
import { FAULTS } from './catalogue/catalogue.ts';
import { evenSample, sampleOf, subsetOf } from './choose.ts';

const rows = ['request-key', 'write-config', 'reload', 'start-qdevice'].flatMap((step) => [
  { step, part: 'node-1' },
  { step, part: 'node-2' },
]);
const plan = (kind: string, shape: string): KindPlan => ({ kind, shape, onCluster: true, rows });
const cells = cellsOf([plan('onboard', 'duo'), plan('offboard', 'duo'), plan('onboard', 'trio')], FAULTS);

const shares = (some: readonly Cell[], of: (cell: Cell) => string): number[] =>
  Object.values(Object.groupBy(some, of)).map((group) => group?.length ?? 0);

describe('An even sample', () => {
  it('is the same for the same seed, and differs for another', () => {
    const ids = (seed: number) => evenSample(cells, 100, seed).map(idOf);
    expect(ids(7)).toEqual(ids(7));
    expect(ids(7)).not.toEqual(ids(8));
  });

  it('has each cell once, and as many as were asked for', () => {
    const sample = evenSample(cells, 300, 1);
    expect(new Set(sample.map(idOf)).size).toBe(300);
    expect(evenSample(cells, cells.length * 2, 1)).toHaveLength(cells.length);
  });

  it('covers every fault, kind and moment, with about as many cells from each stratum', () => {
    const sample = evenSample(cells, 300, 3);
    const strata = shares(sample, ({ fault, kind, moment }) => [fault, kind, moment].join());
    expect(new Set(sample.map(({ fault }) => fault)).size).toBe(FAULTS.length);
    expect(Math.max(...strata) - Math.min(...strata)).toBeLessThanOrEqual(1);
  });
});

describe('The subset of test:all', () => {
  const subset = subsetOf(cells);
  /** The experiment, regardless of its node. */
  const experimentsOf = (some: readonly Cell[]) =>
    [...new Set(some.map((cell) => idOf({ ...cell, part: '' })))].toSorted();
  const isDeath = ({ fault, way }: Cell): boolean => fault === 'kill-9' && way === 'do';

  it('kills the service at the intent and after the effect of every step, and after the last one', () => {
    const wanted = cells
      .filter((cell) => cell.shape === 'duo' && isDeath(cell))
      .filter(({ moment, step }) => moment !== 'recorded' || step === 'start-qdevice');
    expect(experimentsOf(subset.filter(isDeath))).toEqual(experimentsOf(wanted));
  });

  it('has each step and each undo run twice, delivered twice, and the queue flushed', () => {
    const faults = ['run-twice', 'delivered-twice', 'redis-flushed'];
    const wanted = cells.filter(
      ({ shape, fault, moment }) => shape === 'duo' && faults.includes(fault) && moment === 'effected',
    );
    const found = subset.filter(({ fault }) => fault !== 'kill-9');
    expect(experimentsOf(found)).toEqual(experimentsOf(wanted));
    expect(new Set(found.map(({ way, fault }) => `${way} ${fault}`))).toContain('undo run-twice');
  });

  it('does each experiment once, half of them on each node', () => {
    expect(experimentsOf(subset)).toHaveLength(subset.length);
    const [one = 0, two = 0] = shares(subset, ({ part }) => part);
    expect(Math.abs(one - two)).toBeLessThanOrEqual(2);
  });
});

describe('The sample of npm test', () => {
  it('kills the service after the effect of every step of an onboarding', () => {
    const sample = sampleOf(cells);
    expect(sample.map(({ step }) => step)).toEqual(['request-key', 'write-config', 'reload', 'start-qdevice']);
    expect(new Set(sample.map(({ fault, moment }) => `${fault} ${moment}`))).toEqual(new Set(['kill-9 effected']));
  });
});
