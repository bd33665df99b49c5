import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import type { QueueTest } from '../conformance.ts';
import { eventually } from '../eventually.ts';
import { noting } from './noting.ts';

export const scheduling = (it: QueueTest): void => {
  it('fires at its interval until cancelled, and skips runs while the id is being processed', async ({ given }) => {
    const beats: boolean[] = [];
    let active = 0;
    let most = 0;
    const { queue } = await given.start(async (_id, { beat }) => {
      beats.push(beat);
      most = Math.max(most, ++active);
      await sleep(beats.length === 1 ? 900 : 0);
      active -= 1;
      return 'done';
    });
    await queue.every('poll', 'arbiter', 300);
    await eventually('it beats', () => beats.length >= 4);
    expect(most).toBe(1);
    expect(beats.every((beat) => beat)).toBe(true);
    await queue.cancel('poll', 'arbiter');
    await sleep(600);
    const after = beats.length;
    await sleep(1_000);
    expect(beats.length).toBe(after);
  });

  it('keeps one schedule for an id, however often it is set', async ({ given }) => {
    const { queue } = await given.open();
    for (const everyMs of [60_000, 60_000, 30_000]) await queue.every('poll', 'a', everyMs);
    await queue.every('poll', 'b', 60_000);
    expect(await queue.counts()).toMatchObject({ value: [{ name: 'poll', waiting: 0, delayed: 2, active: 0 }] });
  });

  it('accepts a new period', async ({ given }) => {
    const { woken, process } = noting();
    const { queue } = await given.start(process);
    await queue.every('poll', 'a', 3_600_000);
    await queue.every('poll', 'a', 200);
    await eventually('it beats', () => woken.length >= 3);
  });

  it('spreads many schedules over their period', async ({ given }) => {
    const PERIOD_MS = 4_000;
    const { woken, process } = noting();
    const { queue } = await given.start(process);
    const ids = Array.from({ length: 40 }, (_, index) => `cluster-${index}`);
    await Promise.all(ids.map((id) => queue.every('poll', id, PERIOD_MS)));
    const inTenths: number[] = [];
    for (let tenth = 0; tenth < 10; tenth++) {
      const before = woken.length;
      await sleep(PERIOD_MS / 10);
      inTenths.push(woken.length - before);
    }
    expect(Math.max(...inTenths)).toBeLessThan(20);
    await eventually('each has beaten', () => new Set(woken).size === ids.length);
  });
};
