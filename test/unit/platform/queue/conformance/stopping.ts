import { expect } from 'vitest';
import type { Finding } from '../../../../../src/kernel/finding.ts';
import { unhinderedMs } from '../../../../runner/cpu-time.ts';
import type { QueueTest } from '../conformance.ts';
import { eventually } from '../eventually.ts';

export const stopping = (it: QueueTest): void => {
  it('asks running work to end when the service stops, waits for it, and begins nothing more', async ({ given }) => {
    const begun: string[] = [];
    const ended: string[] = [];
    const { queue, reported } = await given.start(async (id, { signal }) => {
      begun.push(id);
      if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve));
      ended.push(`${id} ${(signal.reason as Finding).code}`);
      return { againInMs: 0 };
    }, 1);
    await queue.wake('poll', 'a');
    await eventually('it runs', () => begun.length === 1);
    await queue.wake('poll', 'b');
    await queue.stop(100_000);
    await queue.close();
    expect(ended).toEqual(['a stopping']);
    expect(begun).toEqual(['a']);
    expect(reported).toEqual([]);
  });

  it('stops waiting for stuck work at the limit', async ({ given }) => {
    let runs = 0;
    const { queue, reported } = await given.start(() => new Promise(() => void (runs += 1)));
    await queue.wake('poll', 'a');
    await eventually('it runs', () => runs === 1);
    const begun = unhinderedMs();
    await queue.stop(300);
    await queue.close();
    expect(unhinderedMs() - begun).toBeLessThan(8_000);
    expect(reported.map(({ code }) => code)).toContain('work_abandoned');
  });
};
