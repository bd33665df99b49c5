import { expect, it } from 'vitest';
import { inSlice, requestedSlice, sliceOfCommit } from './slice.ts';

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
