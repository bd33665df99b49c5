import { AsyncLocalStorage } from 'node:async_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import { HOUR_MS } from '../../../../../src/kernel/time.ts';
import type { QueueTest } from '../conformance.ts';
import { eventually } from '../eventually.ts';
import { noting } from './noting.ts';

export const waking = (it: QueueTest): void => {
  it('wakes an id, and forgets it when it is done (invariant 23)', async ({ given }) => {
    const { woken, process } = noting();
    const opened = await given.start(process);
    expect(await opened.queue.wake('poll', 'cluster-1')).toMatchObject({ ok: true });
    await eventually('it was woken', () => woken.length === 1);
    await eventually('nothing is left', () => opened.isEmpty());
    expect(woken).toEqual(['cluster-1']);
  });

  it('merges the wakes of one id while it waits', async ({ given }) => {
    const { woken, process } = noting();
    const { queue } = await given.open();
    for (let i = 0; i < 10; i++) await queue.wake('poll', 'cluster-1');
    await queue.wake('poll', 'cluster-2');
    expect(await queue.counts()).toMatchObject({ value: [{ name: 'poll', waiting: 2, delayed: 0, active: 0 }] });
    queue.register({ name: 'poll', concurrency: 1, process });
    queue.start();
    await eventually('both were woken', () => woken.length >= 2);
    await sleep(200);
    expect(woken).toEqual(['cluster-1', 'cluster-2']);
  });

  it('keeps the earliest of several delayed wakes, whichever came first', async ({ given }) => {
    const { woken, process } = noting();
    const { queue } = await given.open();
    for (const delayMs of [2 * HOUR_MS, HOUR_MS, 1_000, 3 * HOUR_MS]) await queue.wake('poll', 'a', { delayMs });
    expect(await queue.counts()).toMatchObject({ value: [{ name: 'poll', delayed: 1, waiting: 0, active: 0 }] });
    queue.register({ name: 'poll', concurrency: 1, process });
    queue.start();
    await eventually('it was woken early', () => woken.length === 1);
    await eventually('no other wake is left', async () => {
      const counts = await queue.counts();
      return counts.ok && counts.value[0]?.delayed === 0;
    });
  });

  it('lets an immediate wake through while a delayed one is pending', async ({ given }) => {
    const { woken, process } = noting();
    const { queue } = await given.start(process);
    await queue.wake('poll', 'a', { delayMs: HOUR_MS });
    await queue.wake('poll', 'a');
    await eventually('it was woken', () => woken.length === 1);
  });

  it('never processes an id twice at once, and runs it again if woken in the meantime', async ({ given }) => {
    let active = 0;
    let most = 0;
    let runs = 0;
    const mayEnd = Promise.withResolvers<void>();
    const { queue } = await given.start(async () => {
      runs += 1;
      most = Math.max(most, ++active);
      await mayEnd.promise;
      active -= 1;
      return 'done';
    });
    await queue.wake('poll', 'a');
    await eventually('it runs', () => runs === 1);
    for (let i = 0; i < 5; i++) await queue.wake('poll', 'a');
    await sleep(500);
    mayEnd.resolve();
    await eventually('it ran again', () => runs >= 2 && active === 0);
    await sleep(1_000);
    expect(most).toBe(1);
    // The current run records the first wake; the others may follow as one job.
    expect(runs).toBeGreaterThanOrEqual(2);
    expect(runs).toBeLessThanOrEqual(3);
  });

  it('processes no more ids at once than the processor allows', async ({ given }) => {
    let active = 0;
    let most = 0;
    let runs = 0;
    const mayEnd = Promise.withResolvers<void>();
    const { queue } = await given.start(async () => {
      most = Math.max(most, ++active);
      await mayEnd.promise;
      await sleep(20);
      active -= 1;
      runs += 1;
      return 'done';
    }, 3);
    for (let index = 0; index < 30; index++) await queue.wake('poll', `cluster-${index}`);
    await eventually('three run', () => active >= 3);
    mayEnd.resolve();
    await eventually('all were woken', () => runs === 30);
    expect(most).toBe(3);
  });

  it('wakes an id again when its processor asks for it', async ({ given }) => {
    const at: number[] = [];
    const { queue } = await given.start(() =>
      Promise.resolve(at.push(performance.now()) < 3 ? { againInMs: 250 } : 'done'),
    );
    await queue.wake('poll', 'a');
    await eventually('three times', () => at.length === 3);
    // Timers and clocks round differently.
    expect(at[1]! - at[0]!).toBeGreaterThanOrEqual(245);
    expect(at[2]! - at[1]!).toBeGreaterThanOrEqual(245);
    await sleep(400);
    expect(at).toHaveLength(3);
  });

  it('reports a processor that throws, drops that work, and continues', async ({ given }) => {
    const { woken, process } = noting();
    const { queue, reported } = await given.start((id, context) =>
      id === 'bad' ? Promise.reject(new Error('broken')) : process(id, context),
    );
    await queue.wake('poll', 'bad');
    await eventually('it was reported', () => reported.length === 1);
    expect(reported[0]).toMatchObject({
      code: 'work_failed',
      subject: 'poll',
      params: { id: 'bad', reason: 'broken' },
    });
    await queue.wake('poll', 'good');
    await eventually('the next one runs', () => woken.length === 1);
  });

  it('does not pass the caller’s async context to the work', async ({ given }) => {
    const context = new AsyncLocalStorage<string>();
    const seen: (string | undefined)[] = [];
    const { queue } = await given.start(() => {
      seen.push(context.getStore());
      return Promise.resolve('done');
    });
    await context.run('a request', () => queue.wake('poll', 'a'));
    await context.run('a request', () => queue.wake('poll', 'b', { delayMs: 20 }));
    await eventually('both were woken', () => seen.length === 2);
    expect(seen).toEqual([undefined, undefined]);
  });

  it('answers a ping until it is closed', async ({ given }) => {
    const { queue } = await given.open();
    expect(await queue.ping()).toEqual({ ok: true, value: undefined, findings: [] });
    await queue.close();
    for (const answer of [await queue.ping(), await queue.wake('poll', 'a')])
      expect(answer).toMatchObject({ ok: false, findings: [{ code: 'queue_unavailable' }] });
  });

  it('refuses two processors for one name', async ({ given }) => {
    const { queue } = await given.start(noting().process);
    expect(() => queue.register({ name: 'poll', concurrency: 1, process: noting().process })).toThrow('two processors');
  });
};
