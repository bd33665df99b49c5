import { expect, it } from 'vitest';
import { SharedAnswer } from '../../../../src/platform/clock/shared-answer.ts';

it.each([
  ['shares an answer about a large fleet', 5_000, 60_000, 1],
  ['reads it again when it is old', 5_000, 0, 2],
  ['reads a small fleet for each caller', 50, 60_000, 2],
])('%s', async (_, clusters, forMs, expected) => {
  const shared = new SharedAnswer<number>(forMs, () => clusters);
  let readings = 0;
  const read = (): Promise<number> => Promise.resolve(++readings);
  await shared.of(read);
  expect(await shared.of(read)).toBe(expected);
});
