import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import type { Finding } from '../../../../../src/kernel/finding.ts';
import type { Process, QueueTest } from '../conformance.ts';
import { eventually } from '../eventually.ts';
import { SHORT_LOCK_MS, type SharedStore } from '../stores.ts';
import { noting } from './noting.ts';
import { WorkerProcess } from './worker-process.ts';

export const sharing = (it: QueueTest<SharedStore>): void => {
  it('lets one process wake another at once', async ({ given }) => {
    const { woken, process } = noting();
    await given.start(process);
    const api = await given.open();
    // An idle worker looks for work after 5 s anyway (BullMQ's `drainDelay`). That would slow every attempt, and a busy machine only some.
    await eventually('a wake takes less than half of that', async () => {
      await sleep(500);
      const id = `cluster-${woken.length}`;
      const wokenAt = performance.now();
      if (!(await api.queue.wake('poll', id)).ok) return false;
      await eventually('it was woken', () => woken.includes(id));
      return performance.now() - wokenAt < 2_500;
    });
  });

  it('gives each wake to one of the processes', async ({ given }) => {
    const { woken, process } = noting();
    const first = await given.start(process);
    await given.start(process);
    const taken: string[] = [];
    // A wake that was not answered in time may or may not have been stored.
    for (let index = 0; taken.length < 100; index++)
      if ((await first.queue.wake('poll', `cluster-${index}`)).ok) taken.push(`cluster-${index}`);
    await eventually('nothing is left', () => first.isEmpty());
    expect(woken.filter((id) => taken.includes(id)).toSorted()).toEqual(taken.toSorted());
  });

  it('fires once for all processes that set the same schedule', async ({ given }) => {
    const { woken, process } = noting();
    const all = await Promise.all([1, 2, 3].map(() => given.start(process)));
    const begun = performance.now();
    for (const { queue } of all) await queue.every('poll', 'arbiter', 1_000);
    await eventually('it has beaten seven times', () => woken.length >= 7);
    // With a beat for each process that would take four seconds at most, of which two pass before the first.
    expect(performance.now() - begun).toBeGreaterThan(4_900);
  });

  it('takes over the work of a process that was killed', async ({ given }) => {
    const api = await given.open();
    await api.queue.wake('poll', 'a');
    const doomed = await WorkerProcess.start(given.store.place);
    await doomed.kill();
    const { woken, process } = noting();
    await given.start(process);
    await eventually('it was taken over', () => woken.length === 1);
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
    await first.queue.stop(100_000);
    await first.queue.close();
    const { woken, process } = noting();
    await given.start(process);
    await eventually('both were woken', () => new Set(woken).size === 2);
  });

  it('aborts running work when its lock is lost, and restarts it', async ({ given }) => {
    const signals: AbortSignal[] = [];
    const process: Process = async (_id, { signal }) => {
      signals.push(signal);
      if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve));
      return 'done';
    };
    const { queue } = await given.start(process, 4, SHORT_LOCK_MS);
    await queue.wake('poll', 'a');
    await eventually('it runs', () => signals.length >= 1);
    await given.store.lose();
    await eventually('it was told', () => signals[0]?.aborted === true);
    expect((signals[0]?.reason as Finding | undefined)?.code).toBe('lock_lost');
    await eventually('it has begun again', () => signals.length >= 2);
  });
};
