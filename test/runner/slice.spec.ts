import { expect, it, onTestFinished, vi } from 'vitest';
import type { Run } from './history.ts';
import { releaseOf } from './release.ts';
import { inSlice, requestedSlice, sliceOfCommit } from './slice.ts';
import { isInSlice } from './suite.ts';
import { suitesOf } from './suites.ts';

it.each([1, 2, 3, 4, 5, 23])('The slices of %i cases leave none out, and none is empty', (length) => {
  const cases = Array.from({ length }, (_, index) => index);
  const slices = ['0', '1', '2', '3'].map((hash) => inSlice(cases, sliceOfCommit(hash)));
  expect(new Set(slices.flat())).toEqual(new Set(cases));
  expect(slices).not.toContainEqual([]);
  expect(inSlice(cases, requestedSlice('all'))).toEqual(cases);
});

it.each(['0', '5', '1/4'])('There is no slice %s', (value) => {
  expect(() => requestedSlice(value)).toThrow('from 1 to 4');
});

it('Each suite is in a slice. Those of CI, the Debian package and the latest upgrade are in all', () => {
  const inEach = ['1', '2', '3', '4'].map((slice) => suitesOf('all').filter((suite) => isInSlice(suite, slice)));
  const namesOf = (suites: (typeof inEach)[number]) => suites.map(({ name }) => name);
  const ofCi = namesOf(suitesOf('ci')).filter((name) => name.startsWith('e2e/'));
  expect(new Set(namesOf(inEach.flat()))).toEqual(new Set(namesOf(suitesOf('all'))));
  for (const suites of inEach)
    expect(namesOf(suites)).toEqual(expect.arrayContaining([...ofCi, 'e2e/apt-debian-13', 'e2e/upgrade-from-1.1']));
});

it('A release keeps the slice of its first run', () => {
  vi.stubEnv('UMPIRE_SLICE', '');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { version, slice } = releaseOf([]);
  const other = slice === '1' ? '2' : '1';
  expect(releaseOf([{ version: '0.0.1', slice: other }] as Run[]).slice).toBe(slice);
  expect(releaseOf([{ version, slice: other }] as Run[]).slice).toBe(other);
});
