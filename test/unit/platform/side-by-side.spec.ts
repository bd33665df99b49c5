import { setImmediate as turn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { sideBySide } from '../../../src/platform/side-by-side.ts';

it('a slow item holds up no other, and the results keep their order', async () => {
  const last = Promise.withResolvers<void>();
  const results = await sideBySide(['a', 'b', 'c', 'd'], 2, async (item) => {
    if (item === 'a') await last.promise;
    if (item === 'd') last.resolve();
    return item;
  });
  expect(results).toEqual(['a', 'b', 'c', 'd']);
});

it('after a failure no item is begun, and those under way end first', async () => {
  const ended: number[] = [];
  const second = Promise.withResolvers<void>();
  const all = sideBySide([1, 2, 3], 2, async (item) => {
    if (item === 1) {
      await second.promise;
      throw new Error('the first');
    }
    second.resolve();
    await turn();
    ended.push(item);
  });
  await expect(all).rejects.toThrow('the first');
  expect(ended).toEqual([2]);
});
