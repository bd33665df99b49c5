/** @module-tag thorough */
import { afterEach, describe, expect, inject, it, vi } from 'vitest';
import { LocalQueue } from '../../../src/platform/queue/memory-queue.ts';
import { FreshnessStore } from '../../../src/votes/store/freshness.store.ts';
import { ReadVotes } from '../../../src/votes/read/read-votes.ts';
import { WatchVotes } from '../../../src/votes/watch/watch-votes.ts';
import { Watchers } from '../../../src/votes/store/watchers/watchers.ts';
import { DAY_MS, plus } from '../../../src/kernel/time.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { startApp, type TestApp } from '../app.ts';
import { MIGRATED } from '../prepared-databases.ts';
import { startWellApp } from './sources.ts';

const watchersOf = ({ umpire }: TestApp): Watchers => umpire.app.get(Watchers, { strict: false });

const scheduledIn = async ({ umpire }: TestApp): Promise<string[]> => {
  const counts = await umpire.app.get(LocalQueue).counts();
  return counts.ok ? counts.value.filter(({ delayed }) => delayed > 0).map(({ name }) => name) : [];
};

describe('two workers on one PostgreSQL', () => {
  onPostgres(() => {
    const apps: TestApp[] = [];
    afterEach(async () => {
      for (const app of apps.splice(0)) await app.close();
      vi.restoreAllMocks();
    });

    it('leave an arbiter and all its checks to one of them, until that one stops or its lease ends', async () => {
      const databaseUrl = PostgresServer.running(inject('postgresFolder') ?? '').createDatabase(MIGRATED);
      const one = await startWellApp((options) =>
        startApp({ ...options, config: { ...options?.config, databaseUrl } }),
      );
      const { arbiterId, clusterId, clock } = one;
      const { kekFile, cadence } = one.config;
      const loops = ['look-at-arbiter', 'look-at-nodes'] as const;
      const two = await startApp({ config: { databaseUrl, kekFile, cadence }, clock, loops });
      apps.push(two, one);
      const owners = (): boolean[] => [one, two].map((app) => watchersOf(app).owns(arbiterId));
      const watch = two.umpire.app.get(WatchVotes, { strict: false });
      await one.tick('divide-arbiters');
      await watch.schedule();
      expect(owners()).toEqual([true, false]);
      expect(await scheduledIn(two)).toEqual([]);

      const store = two.umpire.app.get(FreshnessStore, { strict: false });
      const staleFor = (app: TestApp) =>
        store.staleClusters(two.database.read, plus(clock.now(), DAY_MS), 9, watchersOf(app).processId);
      expect([await staleFor(one), await staleFor(two)]).toEqual([[clusterId], []]);

      const { mock } = vi.spyOn(ReadVotes.prototype, 'ofNodes').mockClear();
      await watch.nodesNow(clusterId);
      await one.tick('divide-arbiters');
      await expect.poll(() => mock.contexts.length).toBeGreaterThan(0);
      expect(mock.contexts.every((reader) => reader === one.umpire.app.get(ReadVotes, { strict: false }))).toBe(true);

      await watchersOf(one).onModuleDestroy();
      await two.tick('divide-arbiters');
      expect(owners()).toEqual([false, true]);
      await expect.poll(() => scheduledIn(two)).toEqual(['look-at-arbiter', 'look-at-nodes']);

      const setLease = (change: string) =>
        two.database.write((tx) => tx.manager.query(`UPDATE watch_leases SET ${change}`));
      await setLease(`process_id = 'another', expires_at = ${Date.now() + 12_000}`);
      await two.tick('divide-arbiters');
      expect(owners()).toEqual([false, false]);
      await setLease('expires_at = 0');
      await two.tick('divide-arbiters');
      expect(owners()).toEqual([false, true]);
    });
  });
});
