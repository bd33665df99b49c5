import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import type { Finding } from '../../../../../src/kernel/finding.ts';
import type { QueueTest } from '../conformance.ts';
import { eventually } from '../eventually.ts';
import type { SharedStore } from '../stores.ts';
import { noting } from './noting.ts';
import { WorkerProcess } from './worker-process.ts';

export const sharing = (it: QueueTest<SharedStore>): void => {
  it('lets one process wake another at once', async ({ given }) => {
    const { woken, process } = noting();
    await given.start(process);
    const api = await given.open();
    await sleep(500);
    const wokenAt = performance.now();
    await api.queue.wake('poll', 'a');
    await eventually('it was woken', () => woken.length === 1);
    // Half of the 5 s after which a worker polls anyway (BullMQ's `drainDelay`).
    expect(performance.now() - wokenAt).toBeLessThan(2_500);
  });

  it('gives each wake to one of the processes', async ({ given }) => {
    const { woken, process } = noting();
    const { queue } = await given.start(process);
    await given.start(process);
    await Promise.all(Array.from({ length: 100 }, (_, index) => queue.wake('poll', `cluster-${index}`)));
    await eventually('all were woken', () => woken.length >= 100, 30_000);
    await sleep(300);
    expect(woken).toHaveLength(100);
  });

  it('fires once for all processes that set the same schedule', async ({ given }) => {
    const { woken, process } = noting();
    for (const { queue } of await Promise.all([1, 2, 3].map(() => given.start(process))))
      await queue.every('poll', 'arbiter', 1_000);
    await eventually('it beats', () => woken.length >= 1);
    const before = woken.length;
    await sleep(4_000);
    expect(woken.length - before).toBeLessThanOrEqual(5);
  });

  it('takes over the work of a process that was killed', async ({ given }) => {
    const api = await given.open();
    await api.queue.wake('poll', 'a');
    const doomed = await WorkerProcess.start(given.store.place);
    await doomed.kill();
    const { woken, process } = noting();
    await given.start(process);
    await eventually('it was taken over', () => woken.length === 1, 30_000);
  });

  it('leaves unstarted work to the next process', async ({ given }) => {
    const first = await given.start(async (_id, { signal }) => {
      if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve));
      return { againInMs: 0 };
    }, 1);
    await first.queue.wake('poll', 'a');
    await eventually('it runs', async () => {
      const counts = await first.queue.counts();
      return counts.ok && counts.value[0]?.active === 1;
    });
    await first.queue.wake('poll', 'b');
    await first.queue.stop(5_000);
    await first.queue.close();
    const { woken, process } = noting();
    await given.start(process);
    await eventually('both were woken', () => new Set(woken).size === 2, 15_000);
  });

  it('aborts running work when its lock is lost, and restarts it', async ({ given }) => {
    const signals: AbortSignal[] = [];
    const { queue } = await given.start(async (_id, { signal }) => {
      signals.push(signal);
      if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve));
      return 'done';
    });
    await queue.wake('poll', 'a');
    await eventually('it runs', () => signals.length === 1);
    await given.store.lose();
    await eventually('it was told', () => signals[0]?.aborted === true);
    expect((signals[0]?.reason as Finding | undefined)?.code).toBe('lock_lost');
    await eventually('it has begun again', () => signals.length === 2);
  });
};
