import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Briefing, ClusterWithVote, Field } from '../../../client/umpire.ts';
import { Alert } from '../../../src/alerts/alert.entity.ts';
import { Incident } from '../../../src/incidents/incident.entity.ts';
import { DAY_MS, HOUR_MS, iso, plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { heartbeatOf } from '../../../src/platform/config/heartbeat-config.ts';
import { User } from '../../cli/user.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import { HEALTHY, LOST, startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { ADMIN_TOKEN, type Agent } from '../app.ts';
import { ALLOWED, registerAt } from '../delivery/receiver.ts';
import { onEachDatabase } from '../each-database.ts';

onEachDatabase('The first page', (start) => {
  let directory: string, watcher: WebServer, app: AlertsApp, bakery: Agent, stranger: Agent;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'umpire-briefing-'));
    watcher = await startWebServer();
    const heartbeat = heartbeatOf(`http://127.0.0.1:${watcher.port}/beat`, undefined);
    app = await startAlertsApp(start, {
      config: { ...ALLOWED, heartbeat, backups: { directory, everyHours: 24, days: 14 } },
    });
    bakery = (await app.tokenFor({ scopes: ['admin'], customerId: app.customerId })).agent;
    stranger = (await app.tokenFor({ scopes: ['read'], customerId: await app.customer('Other') })).agent;
  });
  afterAll(async () => {
    await Promise.all([app.close(), watcher.close()]);
    rmSync(directory, { recursive: true });
  });

  const briefing = async (agent = app.admin): Promise<Briefing> =>
    (await agent.get('/v1/fleet/briefing').expect(200)).body as Briefing;
  const field = async (agent = app.admin): Promise<Field> => (await agent.get('/v1/fleet/field')).body as Field;
  const listedVote = async () => ((await app.admin.get('/v1/clusters')).body.items as ClusterWithVote[])[0]?.vote;
  const loseQuorum = async (): Promise<void> => {
    await app.vote(LOST);
    for (const seconds of [2, 60, 60]) await app.pass(seconds);
  };
  const recover = async (): Promise<void> => {
    await app.vote(HEALTHY);
    for (const seconds of [2, 600, 600]) await app.pass(seconds);
  };

  it('marks a cluster for as long as the problem of a serious alert lasts, even if its vote is ok', async () => {
    await loseQuorum();
    const mark = { id: app.clusterId, customerName: 'Bakery', alertSeverity: 'critical' };
    expect(await field()).toMatchObject({ arbiters: [{ notOk: [{ ...mark, state: 'lost' }], okWithAlert: [] }] });
    expect(await field(stranger)).toEqual({ arbiters: [] });
    await app.vote(HEALTHY);
    expect(await field(bakery)).toMatchObject({ arbiters: [{ notOk: [], okWithAlert: [{ ...mark, state: 'ok' }] }] });
    expect(await listedVote()).toMatchObject({ state: 'ok', alertSeverity: 'critical' });
    await app.pass();
    expect(await app.database.read.manager.countBy(Alert, { state: 'open' })).toBeGreaterThan(0);
    expect(await field()).toMatchObject({ arbiters: [{ notOk: [], okWithAlert: [] }] });
    expect(await listedVote()).toMatchObject({ alertSeverity: null });
  });

  it('tells reported incidents from silent ones, for a week, and only to those whom they concern', async () => {
    expect(await briefing()).toMatchObject({ notified: { total: 0 }, silent: { total: 0 } });
    await recover();
    await app.database.write(({ manager }) => manager.update(Incident, { state: 'resolved' }, { notified: null }));
    await loseQuorum();
    await recover();
    const one = { total: 1, first: [{ state: 'resolved', customerName: 'Bakery' }] };
    for (const agent of [app.admin, bakery])
      expect(await briefing(agent)).toMatchObject({ notified: one, silent: one });
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const { out } = await user.type('status', '--briefing').ended();
    expect(out).toMatch(/1 incident ended before a message was due\.\n +Bakery\/duo, /);
    const none = { notified: { total: 0, first: [] }, silent: { total: 0, first: [] } };
    expect(await briefing(stranger)).toMatchObject(none);
    app.clock.advance(7 * DAY_MS + SECOND_MS);
    expect(await briefing()).toMatchObject(none);
  });

  it('has the maintenance of the coming week, and only the first few by name', async () => {
    const now = app.clock.now();
    const onDay = (day: number) => ({
      from: plus(now, day * DAY_MS),
      to: plus(now, day * DAY_MS + HOUR_MS),
      createdAt: now,
    });
    await app.announce(...[8, 3, 2, 1, 0, -1].map(onDay));
    const first = [0, 1, 2].map((day) => ({ from: iso(onDay(day).from), customerName: 'Bakery', clusterName: 'duo' }));
    expect((await briefing(bakery)).maintenance).toMatchObject({ total: 4, first });
    expect((await briefing(stranger)).maintenance).toEqual({ total: 0, first: [] });
  });

  it('says whether the heartbeat arrives, but nothing about Umpire itself to a customer', async () => {
    await registerAt(app, watcher);
    watcher.answer = (response) => void response.writeHead(404).end();
    await app.tick('send-heartbeat');
    expect((await briefing()).watcher).toEqual({ state: 'failing', problem: 'the watcher answered 404' });
    watcher.answer = (response) => void response.end();
    await app.tick('send-heartbeat');
    expect((await briefing()).watcher).toEqual({ state: 'heartbeat', problem: null });
    expect(await briefing(bakery)).toMatchObject({ watcher: null, backups: null });
  });

  it('has the age of the backup, and makes one on request without filling the disk', async () => {
    app.clock.advance(30 * DAY_MS);
    expect((await briefing()).backups?.state).toBe('overdue');
    await bakery.post('/v1/backups').expect(403);
    for (let round = 0; round < 4; round += 1) {
      app.clock.advance(SECOND_MS);
      await Promise.all([1, 2].map(() => app.admin.post('/v1/backups').expect(200)));
      await app.admin.post('/v1/backups').expect(200);
    }
    expect((await briefing()).backups).toEqual({ state: 'ok', everyHours: 24, lastAt: iso(app.clock.now()) });
    const extra = Array<unknown>(3).fill(expect.stringMatching(/-extra\.sqlite$/));
    expect(readdirSync(directory)).toEqual(['umpire-2026-11-22T100000Z.sqlite', ...extra]);
    expect((await app.admin.get('/v1/audit/events?kind=backup.requested')).body.items).toHaveLength(12);
  });

  it('says why no backup could be made', async () => {
    rmSync(directory, { recursive: true });
    writeFileSync(directory, '');
    const { body } = await app.admin.post('/v1/backups').expect(409);
    expect(body).toMatchObject({ code: 'backup_failed', detail: expect.stringContaining(directory) });
    expect((await briefing()).backups).toMatchObject({ state: 'missing', lastAt: null });
  });
});
