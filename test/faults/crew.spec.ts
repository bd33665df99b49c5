import { describe, expect, it } from 'vitest';
import type { Cell } from './cell.ts';
import { strikesAll } from './crew.ts';

const cell = (changes: Partial<Cell>): Cell => ({
  kind: 'offboard',
  shape: 'duo',
  way: 'do',
  step: 'distrust-certificates',
  part: 'arbiter',
  moment: 'effected',
  fault: 'network-cut',
  ...changes,
});

describe('A cell is run alone', () => {
  it.each([
    ['its fault strikes the arbiter of all clusters', cell({})],
    ['its fault strikes everything', cell({ part: 'node-1', fault: 'disk-full' })],
    ['its fault strikes everything, and the spare arbiter first', cell({ shape: 'arbiter', fault: 'disk-full' })],
  ])('if %s', (_, struck) => {
    expect(strikesAll(struck)).toBe(true);
  });

  it.each([
    ['a node of its own cluster', cell({ part: 'node-1' })],
    ['the service, whatever it does on the arbiter', cell({ fault: 'kill-9' })],
    ['the service’s infrastructure', cell({ fault: 'database-locked' })],
    ['the spare arbiter, which no cluster has', cell({ kind: 'prepare-arbiter', shape: 'arbiter' })],
  ])('but alongside others if its fault strikes %s', (_, struck) => {
    expect(strikesAll(struck)).toBe(false);
  });
});
