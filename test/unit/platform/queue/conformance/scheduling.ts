import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import { DAY_MS } from '../../../../../src/kernel/time.ts';
import type { QueueTest } from '../conformance.ts';
import { eventually } from '../eventually.ts';
import { noting } from './noting.ts';

export const scheduling = (it: QueueTest): void => {
  it('fires at its interval until cancelled, and skips runs while the id is being processed', async ({ given }) => {
    const beats: boolean[] = [];
    let active = 0;
    let most = 0;
    const opened = await given.start(async (_id, { beat }) => {
      beats.push(beat);
      most = Math.max(most, ++active);
      await sleep(beats.length === 1 ? 900 : 0);
      active -= 1;
      return 'done';
    });
    await opened.queue.every('poll', 'arbiter', 300);
    await eventually('it beats', () => beats.length >= 4);
    expect(most).toBe(1);
    expect(beats.every((beat) => beat)).toBe(true);
    await opened.queue.cancel('poll', 'arbiter');
    await eventually('nothing is left', () => opened.isEmpty());
    const after = beats.length;
    await sleep(1_000);
    expect(beats.length).toBe(after);
  });

  it('keeps one schedule for an id, however often it is set', async ({ given }) => {
    const { queue } = await given.open();
    for (const everyMs of [2 * DAY_MS, 2 * DAY_MS, DAY_MS]) await queue.every('poll', 'a', everyMs);
    await queue.every('poll', 'b', 2 * DAY_MS);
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
    const times: number[] = [];
    const { queue } = await given.start((id, context) => {
      times.push(performance.now());
      return process(id, context);
    });
    const ids = Array.from({ length: 40 }, (_, index) => `cluster-${index}`);
    await Promise.all(ids.map((id) => queue.every('poll', id, PERIOD_MS)));
    await eventually('each has beaten', () => new Set(woken).size === ids.length);
    // Beats that a busy machine has delayed come together, but not in every period.
    await eventually('no tenth of a period has half of its beats', () => {
      const round = times.slice(-ids.length);
      return round.every((at, index) => (round[index + 19] ?? Infinity) - at > PERIOD_MS / 10);
    });
  });
};
