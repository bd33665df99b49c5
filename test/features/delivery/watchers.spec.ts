/** @module-tag thorough */
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { heartbeatOf } from '../../../src/platform/config/heartbeat-config.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { presentClock, startApp, TestClock } from '../app.ts';
import { startAlertmanager } from '../alerts/alertmanager.ts';
import { HEALTHY, LOST, startAlertsApp } from '../alerts/alerts-app.ts';
import { ALLOWED, registerAt, settled } from './receiver.ts';

const PATIENT = { timeout: 50_000 };

const web = forEachTest(startWebServer);
afterEach(() => void vi.restoreAllMocks());

describe('a real Alertmanager', { tags: 'alertmanager' }, () => {
  it('fires and resolves with an alert, and gets it again after a restart', async () => {
    let manager = await startAlertmanager(web.port);
    onTestFinished(() => manager.stop());
    const config = { ...ALLOWED, publicUrl: 'https://umpire.example' };
    const app = await startAlertsApp(startApp, { config, clock: presentClock(-200_000) });
    onTestFinished(() => app.close());
    const repeat = () => app.tick('repeat-incidents');
    const { id } = await registerAt(app, web, { format: 'alertmanager', url: manager.url });
    await app.vote(LOST);
    await app.pass();
    await settled(app, id);
    const alert = {
      labels: { alertname: 'vote_lost', severity: 'critical', cluster_id: app.clusterId },
      annotations: {
        summary: expect.stringContaining('has lost its quorum'),
        remedy: expect.stringContaining('Bring back'),
      },
      generatorURL: `https://umpire.example/incidents/${(await app.admin.get('/v1/incidents')).body.items[0]?.id}`,
    };
    expect(await manager.firing()).toMatchObject([alert]);

    await manager.stop();
    manager = await startAlertmanager(web.port, Number(new URL(manager.url).port));
    expect(await manager.firing()).toEqual([]);
    await repeat();
    expect(await manager.firing()).toMatchObject([alert]);

    await app.vote(HEALTHY);
    await app.pass();
    await app.pass(61);
    await settled(app, id);
    await repeat();
    expect(await manager.firing()).toEqual([]);

    await app.vote(LOST);
    await app.pass();
    await settled(app, id);
    await repeat();
    expect(await manager.firing()).toHaveLength(1);
  });

  it.each([0, -10, 3_600])(
    'tells its receiver when the heartbeat stops, with Umpire’s clock %i s ahead',
    async (seconds) => {
      const manager = await startAlertmanager(web.port);
      onTestFinished(() => manager.stop());
      const clock = new TestClock();
      vi.spyOn(clock, 'now').mockImplementation(() => (Date.now() + seconds * 1_000) as ReturnType<TestClock['now']>);
      const heartbeat = heartbeatOf(`${manager.url}/api/v2/alerts`, 1_000);
      const app = await startApp({ clock, config: { heartbeat }, loops: ['send-heartbeat', 'evaluate-alerts'] });
      const told = () => web.seen.map(({ body }) => JSON.parse(body).status);
      await expect.poll(told, PATIENT).toEqual(['firing']);
      const { watcher } = (await app.admin.get('/v1/fleet/briefing').expect(200)).body;
      expect(watcher.problem).toEqual(seconds > 30 ? expect.stringMatching(/clocks .* are 3\d{3} s apart/) : null);
      await app.close();
      await expect.poll(told, PATIENT).toEqual(['firing', 'resolved']);
    },
  );
});

it('incidents are not repeated while the proxy in front of Alertmanager has asked for a pause', async () => {
  const app = await startAlertsApp(startApp, { config: ALLOWED });
  onTestFinished(() => app.close());
  const repeat = () => app.tick('repeat-incidents');
  const { id } = await registerAt(app, web, { format: 'alertmanager' });
  await app.vote(LOST);
  await app.pass();
  await settled(app, id);
  web.answer = (response) => void response.writeHead(429, { 'retry-after': '90' }).end();
  await repeat();
  const refused = web.seen.length;
  await app.pass(60);
  await repeat();
  expect(web.seen).toHaveLength(refused);
  await app.pass(31);
  await repeat();
  expect(web.seen).toHaveLength(refused + 1);
});

describe('a heartbeat by ping', () => {
  const beating = async (path: string, login = '') => {
    const app = await startApp({
      config: { heartbeat: heartbeatOf(`http://${login}127.0.0.1:${web.port}${path}`, 1_000) },
    });
    onTestFinished(() => app.close());
    return app;
  };

  it('is a GET', async () => {
    web.answer = (response) => void response.end('{"ok":true}');
    const app = await beating('/api/push/token?status=up&msg=OK', 'noc:p%40ss@');
    await app.tick('send-heartbeat', 'send-heartbeat');
    expect(web.seen).toHaveLength(3);
    const headers = { authorization: `Basic ${btoa('noc:p@ss')}` };
    expect(web.seen[0]).toMatchObject({ method: 'GET', path: '/api/push/token?status=up&msg=OK', headers });
  });

  it('gives up on a watcher that hangs, and does not wait for the end of an answer', async () => {
    web.answer = () => undefined;
    const app = await beating('/check');
    await expect.poll(() => web.seen.length, PATIENT).toBe(1);
    web.answer = (response) => void response.write('OK');
    await app.tick('evaluate-alerts', 'send-heartbeat');
    expect(app.logged()).toMatch(/the watcher does not answer.*the heartbeat is back/s);
  });

  it.each([
    ['Healthchecks', 200, 'OK (not found)', 'does not know this check'],
    ['an old Uptime Kuma', 200, '{"ok":false,"msg":"Monitor not found or not active."}', 'does not know this check'],
    ['Uptime Kuma', 404, '{"ok":false}', 'answered 404'],
  ])('is logged as lost, without its URL, if %s does not know it', async (_, status, body, complaint) => {
    web.answer = (response) => void response.writeHead(status).end(body);
    const app = await beating('/secret-of-the-check');
    await expect.poll(() => app.logged(), PATIENT).toContain(complaint);
    expect(app.logged()).not.toContain('secret-of-the-check');
  });
});
