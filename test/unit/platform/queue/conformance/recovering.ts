import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import type { Finding } from '../../../../../src/kernel/finding.ts';
import type { ManagedQueue } from '../../../../../src/platform/queue/queue.ts';
import { unhinderedMs } from '../../../../runner/cpu-time.ts';
import type { QueueTest } from '../conformance.ts';
import { eventually } from '../eventually.ts';
import type { SharedStore } from '../stores.ts';
import { noting } from './noting.ts';

/** Calls every operation, and expects each to fail within seconds. */
const expectRefusals = async (queue: ManagedQueue): Promise<void> => {
  const begun = unhinderedMs();
  const answers: { readonly ok: boolean; readonly findings: readonly Finding[] }[] = await Promise.all([
    queue.wake('poll', 'refused'),
    queue.wake('poll', 'refused', { delayMs: 5_000 }),
    queue.ping(),
    queue.counts(),
    queue.every('poll', 'schedule', 300),
  ]);
  for (const answer of answers)
    expect(answer).toMatchObject({ ok: false, findings: [{ code: 'queue_unavailable', severity: 'error' }] });
  expect(unhinderedMs() - begun).toBeLessThan(8_000);
};

export const recovering = (it: QueueTest<SharedStore>): void => {
  it('fails fast while its store is down, reports sparingly, and recovers (invariant 23)', async ({ given }) => {
    const { woken, process } = noting();
    const { queue, reported } = await given.start(process);
    await queue.wake('poll', 'before');
    await eventually('it works', () => woken.length === 1);
    await queue.ping();
    await given.store.gate.away();
    await expectRefusals(queue);
    await sleep(2_000);
    // One from the producers and one from the worker, however often they tried.
    expect(reported.length).toBeLessThanOrEqual(2);
    await given.store.gate.back();
    await eventually('it answers', async () => (await queue.ping()).ok);
    await queue.wake('poll', 'after');
    await eventually('it works again', () => woken.includes('after'));
    await eventually('the schedule beats', () => woken.filter((id) => id === 'schedule').length >= 2);
  });

  it('recovers even if the store was down at its first command', async ({ given }) => {
    const { woken, process } = noting();
    const { queue } = await given.open();
    await given.store.gate.away();
    queue.register({ name: 'poll', concurrency: 1, process });
    queue.start();
    await expectRefusals(queue);
    await given.store.gate.back();
    await eventually('it answers', async () => (await queue.ping()).ok);
    await queue.wake('poll', 'after');
    await eventually('it works', () => woken.includes('after'));
  });

  it('fails fast while its store hangs', async ({ given }) => {
    const { woken, process } = noting();
    const { queue } = await given.start(process);
    await queue.wake('poll', 'before');
    await eventually('it works', () => woken.length === 1);
    given.store.gate.hang();
    await expectRefusals(queue);
    given.store.gate.resume();
    await eventually('it answers', async () => (await queue.ping()).ok);
  });

  it('closes promptly while its store is down', async ({ given }) => {
    const { woken, process } = noting();
    const { queue } = await given.start(process);
    await queue.wake('poll', 'before');
    await eventually('it works', () => woken.length === 1);
    await given.store.gate.away();
    const begun = unhinderedMs();
    await queue.stop(500);
    await queue.close();
    expect(unhinderedMs() - begun).toBeLessThan(10_000);
  });

  it('continues after its store has lost everything, and restores its schedules (invariant 23)', async ({ given }) => {
    const { woken, process } = noting();
    const { queue } = await given.start(process);
    await queue.every('poll', 'arbiter', 300);
    await eventually('it beats', () => woken.length >= 2);
    await given.store.lose();
    const before = woken.length;
    await eventually('it beats again', () => woken.length >= before + 3);
    await queue.wake('poll', 'cluster');
    await eventually('it was woken', () => woken.includes('cluster'));
  });
};
