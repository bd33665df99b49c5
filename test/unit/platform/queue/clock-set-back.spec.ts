import { afterEach, beforeEach, describe, it, vi } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../../../src/kernel/time.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import { onPostgres } from '../postgres-server.ts';
import { eventually } from './eventually.ts';
import { findRedis } from './redis-server.ts';
import { inPostgres, inRedis, Opened, SHORT_LOCK_MS, startPostgres, type SharedStore } from './stores.ts';

const realNow = Date.now;

const guarantees = (make: () => Promise<SharedStore>): void => {
  let store: SharedStore;
  let aheadMs: number;
  let opened: Opened[];
  let woken: string[];
  beforeEach(async () => {
    [store, aheadMs, opened, woken] = [await make(), 0, [], []];
    // BullMQ dates everything by this.
    vi.spyOn(Date, 'now').mockImplementation(() => realNow() + aheadMs);
  });
  afterEach(async () => {
    vi.restoreAllMocks();
    await stopAll();
    await store.end();
  });

  const stopAll = async (): Promise<void> => void (await Promise.all(opened.splice(0).map((one) => one.close())));
  const start = async (): Promise<Opened> => {
    const one = await Opened.on(store, SHORT_LOCK_MS);
    opened.push(one);
    const process = (id: string): Promise<'done'> => {
      woken.push(id);
      return Promise.resolve('done');
    };
    one.queue.register({ name: 'poll', concurrency: 2, process });
    one.queue.start();
    await one.queue.every('poll', 'beat', 300);
    return one;
  };
  const beats = async (): Promise<void> => {
    woken.length = 0;
    await eventually('it beats', () => woken.filter((id) => id === 'beat').length >= 3);
  };

  it.each([
    ['keeps running', false],
    ['is restarted', true],
  ])('beats and wakes again if the process %s', async (_, isRestarted) => {
    let { queue } = await start();
    await beats();
    aheadMs = 400 * DAY_MS;
    await beats();
    await queue.wake('poll', 'later', { delayMs: HOUR_MS });
    if (isRestarted) await stopAll();
    aheadMs = 0;
    if (isRestarted) ({ queue } = await start());
    await beats();
    await eventually('the wake is taken', async () => (await queue.wake('poll', 'later', { delayMs: 100 })).ok);
    await eventually('the delayed wake comes', () => woken.includes('later'));
  });
};

describe('the queue in PostgreSQL, after the clock was ahead', () => {
  onPostgres(() => {
    const server = forAllTests(startPostgres);
    guarantees(() => inPostgres(server));
  });
});

describe.skipIf(findRedis() === null)('the queue in Redis, after the clock was ahead', () => guarantees(inRedis));
