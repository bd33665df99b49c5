import { setImmediate as turn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { sideBySide } from '../../../src/kernel/side-by-side.ts';

it('a slow item holds up no other, and the results keep their order', async () => {
  const last = Promise.withResolvers<void>();
  const results = await sideBySide(['a', 'b', 'c', 'd'], 2, async (item, lane) => {
    if (item === 'a') await last.promise;
    if (item === 'd') last.resolve();
    return `${item}${lane}`;
  });
  expect(results).toEqual(['a0', 'b1', 'c1', 'd1']);
});

it('after a failure no item is begun, and those under way end first', async () => {
  const ended: number[] = [];
  const all = sideBySide([1, 2, 3], 2, async (item) => {
    if (item === 1) throw new Error('the first');
    await turn();
    ended.push(item);
  });
  await expect(all).rejects.toThrow('the first');
  expect(ended).toEqual([2]);
});
