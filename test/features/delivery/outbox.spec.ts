/** @module-tag thorough */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Delivery } from '../../../src/delivery/delivery.entity.ts';
import { plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp, type TestApp } from '../app.ts';
import { ALLOWED, deliveriesOf, enqueue, registerAt, settled } from './receiver.ts';
import { unhinderedMs } from '../../runner/cpu-time.ts';

describe('pending deliveries survive a restart', () => {
  let apps: TestApp[] = [];
  const web = forAllTests(startWebServer);
  beforeEach(() => {
    web.seen.length = 0;
    web.answer = (response) => void response.writeHead(204).end();
  });
  afterEach(async () => {
    for (const app of apps) await app.close().catch(() => undefined);
    apps = [];
  });

  const start = async (options: Parameters<typeof startApp>[0] = {}): Promise<TestApp> => {
    const app = await startApp({ ...options, config: { ...ALLOWED, ...options.config } });
    apps.push(app);
    return app;
  };
  const restarted = async (app: TestApp): Promise<TestApp> => {
    await app.stop();
    return start({ dataDirectory: app.config.dataDirectory, clock: app.clock });
  };

  it('a waiting delivery is sent after a restart', async () => {
    web.answer = (response) => void response.writeHead(503).end();
    const first = await start();
    const { id } = await registerAt(first, web);
    await enqueue(first);
    await expect.poll(async () => (await deliveriesOf(first, `/v1/webhooks/${id}`))[0]?.log.length).toBe(1);
    const second = await restarted(first);
    web.answer = (response) => void response.writeHead(204).end();
    second.clock.advance(10 * SECOND_MS);
    await second.tick('deliver-notices');
    await expect.poll(async () => (await deliveriesOf(second, `/v1/webhooks/${id}`))[0]?.state).toBe('delivered');
    expect(web.seen).toHaveLength(2);
  });

  it('an attempt interrupted by a shutdown does not count and is repeated', async () => {
    web.answer = () => undefined;
    const first = await start();
    const { id } = await registerAt(first, web);
    await enqueue(first);
    await expect.poll(() => web.seen.length).toBe(1);
    const before = unhinderedMs();
    await first.stop();
    expect(unhinderedMs() - before).toBeLessThan(6_000);
    web.answer = (response) => void response.writeHead(204).end();
    const second = await start({ dataDirectory: first.config.dataDirectory, clock: first.clock });
    await second.tick('deliver-notices');
    await expect.poll(async () => (await deliveriesOf(second, `/v1/webhooks/${id}`))[0]?.state).toBe('delivered');
    expect((await deliveriesOf(second, `/v1/webhooks/${id}`))[0]).toMatchObject({ attempts: 1, sequence: 1 });
  });

  /** Simulates a process that was killed during a delivery. */
  const killWithOneInHand = async (app: TestApp): Promise<string> => {
    web.answer = (response) => void response.writeHead(500).end();
    const { id } = await registerAt(app, web);
    await enqueue(app);
    await expect.poll(async () => (await deliveriesOf(app, `/v1/webhooks/${id}`))[0]?.log.length).toBe(1);
    web.answer = (response) => void response.writeHead(204).end();
    const dueAt = plus(app.clock.now(), 60 * SECOND_MS);
    await app.database.write((tx) => tx.manager.update(Delivery, { targetId: id }, { claim: 'of-the-dead', dueAt }));
    return id;
  };

  it('with an embedded database, deliveries of a killed process are sent right after the start', async () => {
    const first = await start();
    const id = await killWithOneInHand(first);
    const second = await restarted(first);
    await second.tick('deliver-notices');
    await expect.poll(async () => (await deliveriesOf(second, `/v1/webhooks/${id}`))[0]?.state).toBe('delivered');
  });

  describe('with several processes on PostgreSQL', () => {
    onPostgres(() => {
      const server = forAllTests(() => PostgresServer.start());

      it('each delivery is sent by only one of them', async () => {
        const databaseUrl = server.createDatabase();
        const first = await start({ config: { databaseUrl } });
        const second = await start({ config: { databaseUrl, kekFile: first.config.kekFile }, clock: first.clock });
        const hooks = await Promise.all(['a', 'b', 'c', 'd'].map((name) => registerAt(first, web, { name })));
        await Promise.all(Array.from({ length: 40 }, (_, n) => enqueue(n % 2 ? first : second, { data: { n } })));
        await expect.poll(() => web.seen.length).toBe(160);
        await Promise.all(hooks.flatMap(({ id }) => [settled(first, id), settled(second, id)]));
        expect(web.seen).toHaveLength(160);
        for (const { id } of hooks) {
          const deliveries = await deliveriesOf(first, `/v1/webhooks/${id}`);
          expect(deliveries.every(({ state, attempts }) => state === 'delivered' && attempts === 1)).toBe(true);
          expect(deliveries.map(({ sequence }) => sequence).toSorted((a, b) => a - b)).toEqual(
            Array.from({ length: 40 }, (_, n) => n + 1),
          );
        }
      });

      it('deliveries of a killed process are taken over when their lease ends', async () => {
        const databaseUrl = server.createDatabase();
        const first = await start({ config: { databaseUrl } });
        const id = await killWithOneInHand(first);
        const second = await start({ config: { databaseUrl, kekFile: first.config.kekFile }, clock: first.clock });
        second.clock.advance(59 * SECOND_MS);
        await second.tick('deliver-notices');
        expect(await deliveriesOf(second, `/v1/webhooks/${id}`)).toMatchObject([{ attempts: 1 }]);
        expect(web.seen).toHaveLength(1);
        second.clock.advance(SECOND_MS);
        await second.tick('deliver-notices');
        await expect.poll(() => web.seen.length).toBe(2);
        await expect.poll(async () => (await deliveriesOf(second, `/v1/webhooks/${id}`))[0]?.state).toBe('delivered');
      });

      it('a process with the role api sends nothing itself', async () => {
        const api = await start({
          config: { databaseUrl: server.createDatabase(), role: 'api' },
          loops: ['deliver-notices'],
        });
        const { id } = await registerAt(api, web);
        await api.admin.post(`/v1/webhooks/${id}/test`).expect(202);
        await new Promise((resolve) => setTimeout(resolve, 1_500));
        expect(web.seen).toEqual([]);
      });
    });
  });
});
