import { setTimeout as wait } from 'node:timers/promises';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { LoopName } from '../../../src/platform/clock/loop-registry.ts';
import { findRedis, RedisServer } from '../../unit/platform/queue/redis-server.ts';
import { created, expectOnce, jobsOnRecord, startJobsApp, type JobsApp } from './jobs-app.ts';

const MISSING = 'redis-server is not installed (Debian: apt install redis-server)';

/** Longer than a worker of the queue needs to notice that its lock is gone (half of the lock's 30 s). */
const LOCK_NOTICED_MS = 17_000;

describe('when Redis (invariant 23)', () => {
  let redis: RedisServer;
  let app: JobsApp;

  beforeEach(async ({ skip }) => {
    skip(findRedis() === null && process.env['CI'] === undefined, MISSING);
    redis = await RedisServer.start();
    return async () => {
      await app.close();
      await redis.stop();
      vi.useRealTimers();
    };
  });

  const start = async (...loops: LoopName[]) =>
    (app = await startJobsApp({ app: { config: { redisUrl: redis.url }, loops } }));
  const sweep = () => app.tick('sweep-jobs');
  const expectReads = async () => {
    for (const path of ['/v1/jobs', '/v1/clusters', '/v1/customers', '/v1/audit/events'])
      await app.admin.get(path).expect(200);
  };
  /** Does something to Redis in the middle of an onboarding, when the first node's configuration is about to be written. */
  const during = async (work: () => Promise<void>): Promise<string> => {
    let done = false;
    app.hosts.before('write-config.sh', async () => {
      if (done) return;
      done = true;
      await work();
    });
    return app.onboard();
  };

  it('is flushed in the middle of a job: the job still finishes, and does nothing twice', async () => {
    await start();
    const id = await during(async () => {
      await redis.flushAll();
      await expectReads();
      await wait(LOCK_NOTICED_MS);
    });
    expect(await app.until(id, 'done', 'undone', 'frozen')).toMatchObject({ state: 'done' });
    expectOnce(app.hosts);
    expect(await jobsOnRecord(app)).toBe(1);
  });

  it('is down for ten seconds in the middle of a job, and comes back empty: jobs end, new ones are accepted, reads still work', async () => {
    await start();
    const id = await during(async () => {
      await redis.away();
      await expectReads();
      await wait(10_000);
      await redis.restart();
    });
    expect(await app.ended(id)).toMatchObject({ state: 'done' });
    expectOnce(app.hosts);
    await redis.away();
    const next = await created(app.admin, '/v1/jobs', { kind: 'verify', clusterId: app.clusterId }, 202);
    await expectReads();
    expect(await app.job(next)).toMatchObject({ state: 'queued' });
    await redis.restart();
    await vi.waitUntil(async () => (await app.nobody.get('/readyz')).status === 200, { timeout: 50_000 });
    await sweep();
    expect(await app.ended(next)).toMatchObject({ state: 'done' });
  });

  it('is full: reads still work, and a job is accepted and runs once there is room', async () => {
    await start();
    await redis.fill();
    const id = await app.onboard();
    await expectReads();
    await sweep();
    expect(await app.job(id)).toMatchObject({ state: 'queued' });
    expect(app.hosts.changes).toEqual([]);
    await redis.makeRoom();
    await sweep();
    expect(await app.ended(id)).toMatchObject({ state: 'done' });
    expectOnce(app.hosts);
  });

  it('becomes full in the middle of a job: the job ends done, once', async () => {
    await start();
    const id = await during(() => redis.fill());
    expect(await app.ended(id)).toMatchObject({ state: 'done' });
    await wait(2_000);
    await redis.makeRoom();
    await wait(2_000);
    expectOnce(app.hosts);
  });

  it('loses a job’s wake-up: within a minute the sweep’s own timer finds the job, though the queue has lost every schedule', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    await start('sweep-jobs');
    await redis.away();
    const id = await app.onboard();
    await redis.restart();
    await vi.waitUntil(async () => (await app.nobody.get('/readyz')).status === 200, { timeout: 50_000 });
    expect(await app.job(id)).toMatchObject({ state: 'queued' });
    vi.advanceTimersByTime(60_000);
    expect(await app.ended(id)).toMatchObject({ state: 'done' });
    expectOnce(app.hosts);
  });
});
