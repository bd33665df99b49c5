import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { TestReceivers } from '../../../src/delivery/silence/test-receivers.ts';
import { SendToWebhook } from '../../../src/delivery/send-to-webhook.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { heartbeatOf } from '../../../src/platform/config/heartbeat-config.ts';
import { startMailServer, type MailServer } from '../../unit/platform/mail/mail-server.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import { created, eventually } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { ALLOWED, deliveriesOf, enqueue, enqueueIncident, registerAt } from './receiver.ts';

/** As Healthchecks has it, which is told of a failure. */
const PING = '/ping/01900000-0000-7000-8000-000000000001';

onEachDatabase('receivers that may have stopped working', (start) => {
  let app: AlertsApp;
  let web: WebServer;
  let watcher: WebServer;
  let mail: MailServer;
  let otherId: string;
  /** The answers of the receivers by name; by default 200. */
  const statuses = new Map<string, number>();
  const paths: string[] = [];

  beforeAll(async () => {
    [web, watcher, mail] = [await startWebServer(), await startWebServer(), await startMailServer()];
    web.answer = (response) =>
      void response.writeHead(statuses.get(response.req.url?.slice(1).split('?')[0] ?? '') ?? 200).end();
    const heartbeat = heartbeatOf(`http://127.0.0.1:${watcher.port}${PING}`, 1_000);
    const smtp = { host: '127.0.0.1', port: mail.port, isTls: false, login: null, from: 'umpire@msp.example' };
    app = await startAlertsApp(start, { config: { ...ALLOWED, heartbeat, smtp } });
    otherId = await app.customer('Dairy');
    const id = await app.cluster('milk');
    await app.database.write((tx) => tx.manager.update(Cluster, { id }, { customerId: otherId }));
  });
  afterEach(async () => {
    for (const path of paths.splice(0)) await app.admin.delete(path).set('If-Match', '*').expect(204);
    statuses.clear();
    web.seen.length = 0;
  });
  afterAll(async () => {
    await app.close();
    await Promise.all([web.close(), watcher.close(), mail.close()]);
    vi.restoreAllMocks();
  });

  const add = async (name: string, status: number, more: object = {}): Promise<string> => {
    statuses.set(name, status);
    const { id } = await registerAt(app, web, { name, url: `http://127.0.0.1:${web.port}/${name}`, ...more });
    paths.push(`/v1/webhooks/${id}`);
    return `/v1/webhooks/${id}`;
  };
  const change = (path: string, body: object) => app.admin.patch(path).set('If-Match', '*').send(body).expect(200);
  /** Returns when every attempt that is due has its result. */
  const deliver = async (): Promise<void> => {
    await app.tick('deliver-notices');
    for (const path of paths)
      await eventually(
        () => deliveriesOf(app, path),
        (all) => all.every(({ attempts, log }) => log.length >= Math.max(attempts, 1)),
      );
  };
  const pass = async (ms: number): Promise<void> => {
    app.clock.advance(ms);
    await app.tick('test-receivers');
    await deliver();
  };
  const alert = async (customerId: string | null = null): Promise<void> => {
    // Each receiver gets one of the two.
    await enqueue(app, { customerId });
    await enqueueIncident(app, { customerId });
    await deliver();
  };
  /** What the watcher gets from one round. */
  const beat = async (): Promise<string[]> => {
    app.clock.advance(1_000);
    const before = watcher.seen.length;
    await app.tick('send-heartbeat');
    const heard = watcher.seen.slice(before).map(({ path }) => (path === PING ? 'beat' : path.slice(PING.length + 1)));
    await app.nobody.get('/readyz').expect(heard.includes('beat') ? 200 : 503);
    return heard;
  };

  describe('the heartbeat', () => {
    it('fails while no receiver gets alarms: without any, and with ones that are disabled or get only reports', async () => {
      expect(await beat()).toEqual(['fail']);
      expect(watcher.seen.at(-1)?.body).toContain('no receiver gets alarms');
      await add('reports', 200, { events: ['report.ready'] });
      expect(await beat()).toEqual(['fail']);
      const path = await add('chat', 200);
      expect(await beat()).toEqual(['beat']);
      await change(path, { state: 'disabled' });
      expect(await beat()).toEqual(['fail']);
    });

    it('fails after five minutes in which the only receiver was busy (invariant 50)', async () => {
      const path = await add('ntfy', 429);
      await enqueue(app);
      const retry = async (ms: number): Promise<void> => {
        const before = (await deliveriesOf(app, path))[0]?.log.length ?? 0;
        app.clock.advance(ms);
        await app.tick('test-receivers', 'deliver-notices');
        await expect.poll(async () => (await deliveriesOf(app, path))[0]?.log.length).toBeGreaterThan(before);
      };
      await retry(0);
      await retry(4 * MINUTE_MS);
      expect(await beat()).toEqual(['beat']);
      await retry(MINUTE_MS);
      expect(await beat()).toEqual(['fail']);
      const { silence } = (await app.admin.get('/v1/fleet/summary').expect(200)).body.notifications;
      expect(silence).toMatchObject({ reason: 'failing', subject: 'ntfy' });
      const [listed] = (await app.admin.get('/v1/webhooks').expect(200)).body.items;
      expect(listed.lastFailure.message).toContain('busy (429)');
      statuses.set('ntfy', 200);
      await retry(MINUTE_MS);
      expect(await beat()).toEqual(['beat']);
    });

    it('fails when Umpire itself cannot send a message', async () => {
      const path = await add('chat', 200);
      using bug = vi.spyOn(SendToWebhook.prototype, 'run').mockRejectedValue(new Error('a bug'));
      await alert();
      await pass(10_000);
      expect(await beat()).toEqual(['fail']);
      expect((await deliveriesOf(app, path))[0]?.log[0]?.finding?.code).toBe('alarm_stage_broken');
      bug.mockRestore();
      await pass(MINUTE_MS);
      expect(await beat()).toEqual(['beat']);
    });

    it('fails only when all of them reject messages, says why, and comes back by itself', async () => {
      await add('teams', 400);
      await add('slack', 200);
      await alert();
      expect(await beat()).toEqual(['beat']);
      statuses.set('slack', 400);
      await alert();
      expect([await beat(), await beat()]).toEqual([['fail'], ['fail']]);
      expect(watcher.seen.at(-1)?.body).toContain('receivers refuse messages');
      expect((await app.admin.get('/v1/fleet/briefing').expect(200)).body.watcher.state).toBe('failing');

      web.seen.length = 0;
      for (let minutes = 0; minutes < 3; minutes += 1) await pass(MINUTE_MS);
      expect([web.seen.length, await beat()]).toEqual([2, ['fail']]);
      statuses.set('slack', 200);
      await pass(HOUR_MS);
      expect([web.seen.length, await beat()]).toEqual([4, ['beat']]);
      await pass(2 * HOUR_MS);
      expect(web.seen).toHaveLength(4);
    });

    it('forgives one failed attempt, and tries a waiting message hourly instead of adding tests', async () => {
      const path = await add('chat', 500);
      await alert();
      expect(await beat()).toEqual(['beat']);
      for (let attempts = 1; attempts < 9; attempts += 1) {
        await pass(HOUR_MS + 15 * MINUTE_MS);
        await pass(0);
        expect(await beat()).toEqual(['fail']);
      }
      statuses.set('chat', 200);
      await pass(HOUR_MS);
      expect(await beat()).toEqual(['beat']);
      expect(await deliveriesOf(app, path)).toMatchObject([{ event: 'alert.opened', state: 'delivered' }]);
    });

    it('fails after the answer 410, which gets no further message until it is enabled', async () => {
      const path = await add('gone', 410);
      await alert();
      await pass(2 * HOUR_MS);
      expect([web.seen.length, await beat()]).toEqual([1, ['fail']]);
      statuses.set('gone', 200);
      await change(path, { state: 'active' });
      await pass(MINUTE_MS);
      expect(await beat()).toEqual(['beat']);
    });

    it('fails after Discord’s 404, because Discord forbids using that URL again', async () => {
      const path = await add('discord', 404, { format: 'discord' });
      await alert();
      await pass(2 * HOUR_MS);
      expect([web.seen.length, await beat()]).toEqual([1, ['fail']]);
      expect((await app.admin.get(path)).body.disabledBy.message).toContain('answered 404');
    });

    it('goes on after one 422 of Zammad, whose ticket is opened at the next attempt', async () => {
      const options = { group: 'Users', requester: 'noc@msp.example' };
      const path = await add('zammad/api/v1/tickets', 422, {
        format: 'zammad',
        credential: 'token',
        options,
        name: 'z',
        url: `http://127.0.0.1:${web.port}/zammad`,
      });
      await alert();
      expect(await beat()).toEqual(['beat']);
      statuses.clear();
      await pass(10_000);
      expect(await deliveriesOf(app, path)).toMatchObject([
        { state: 'delivered', log: [{ status: 422 }, { status: 200 }] },
      ]);
    });

    it('is not stopped by the receiver of one customer, nor kept going by it', async () => {
      await add('bakery', 400, { customerId: app.customerId });
      const dairy = await add('dairy', 200, { customerId: otherId });
      await alert(app.customerId);
      expect(await beat()).toEqual(['beat']);
      await add('provider', 400);
      await alert();
      expect(await beat()).toEqual(['fail']);
      await change(dairy, { state: 'disabled' });
      expect(await beat()).toEqual(['fail']);
    });
  });

  describe('a monthly test', () => {
    it('goes to those that have it, once in 30 days, however many workers there are', async () => {
      const path = await add('teams', 200, { monthlyTest: true });
      await add('pager', 200);
      await change(await add('off', 200, { monthlyTest: true }), { state: 'disabled' });
      const tested = () => web.seen.map(({ path: name, body }) => `${name} ${JSON.parse(body).type}`);
      await pass(MINUTE_MS);
      await pass(30 * DAY_MS - MINUTE_MS);
      expect(tested()).toEqual(['/teams test']);
      app.clock.advance(MINUTE_MS);
      const worker = app.umpire.app.get(TestReceivers, { strict: false });
      await Promise.all([worker.run(), worker.run()]);
      // An attempt that is under way would lose its lease when the clock moves.
      await deliver();
      await pass(MINUTE_MS);
      expect(tested()).toEqual(['/teams test', '/teams test']);

      expect((await change(path, { name: 'renamed' })).body.monthlyTest).toBe(true);
      await change(path, { monthlyTest: false });
      await pass(31 * DAY_MS);
      expect(tested()).toHaveLength(2);
    });

    it('is on for Teams, unless it is switched off', async () => {
      const shown = async (name: string, more: object) =>
        (await app.admin.get(await add(name, 200, more))).body.monthlyTest;
      expect(await shown('teams', { format: 'teams' })).toBe(true);
      expect(await shown('untested', { format: 'teams', monthlyTest: false })).toBe(false);
      expect(await shown('slack', { format: 'slack' })).toBe(false);
    });

    it('finds a receiver that has died in silence', async () => {
      await add('teams', 200, { monthlyTest: true });
      await pass(MINUTE_MS);
      statuses.set('teams', 400);
      await pass(30 * DAY_MS);
      expect(await beat()).toEqual(['fail']);
    });

    it('can be switched on for a mail address', async () => {
      const id = await created(app.admin, '/v1/mail-recipients', { address: 'noc@msp.example', language: 'de' });
      const path = `/v1/mail-recipients/${id}`;
      paths.push(path);
      await pass(31 * DAY_MS);
      expect(mail.seen).toEqual([]);
      await app.admin.patch(path).set('If-Match', '"7"').send({ monthlyTest: true }).expect(412);
      expect((await change(path, { monthlyTest: true })).body).toMatchObject({ monthlyTest: true, version: 2 });
      await pass(MINUTE_MS);
      expect(JSON.stringify(mail.seen)).toContain('Testnachricht');
    });
  });
});
