import { setImmediate as turn, setTimeout as wait } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { RightOfWay } from '../../../../src/platform/clock/right-of-way.ts';

describe('right of way', () => {
  it('holds background work until the last request has given it up', async () => {
    const way = new RightOfWay();
    const [first, second] = [way.take(), way.take()];
    first();
    first();
    expect(way.isTaken).toBe(true);
    const waiting = way.giveWay().then(() => way.isTaken);
    await turn();
    second();
    expect(await waiting).toBe(false);
  });

  it('ends by itself for a request that does not', async () => {
    const way = new RightOfWay();
    way.take();
    await way.giveWay();
    expect(way.isTaken).toBe(false);
  });

  it('is refused once requests have used their share', async () => {
    const way = new RightOfWay();
    const many = Array.from({ length: 100 }, () => way.take());
    await wait(20);
    for (const release of many) release();
    way.take();
    expect(way.isTaken).toBe(false);
  });
});
