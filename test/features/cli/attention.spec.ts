import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { DAY_MS, HOUR_MS, iso, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { User } from '../../cli/user.ts';
import { selfSignedFor } from '../../unit/platform/webhook/web-server.ts';
import { found, HEALTHY, startAlertsApp } from '../alerts/alerts-app.ts';
import { ADMIN_TOKEN, startApp, TestClock } from '../app.ts';
import { freePort } from '../../machine/free-port.ts';

it('status and check exit with 1 during an incident that no vote shows, and status during a freeze', async () => {
  using user = new User({ UMPIRE_TOKEN: ADMIN_TOKEN });
  const install = (days: number): string => {
    const { key, cert } = selfSignedFor(days, '127.0.0.1');
    return user.file('tls.pem', cert + key);
  };
  const file = install(2);
  const clock = new TestClock();
  clock.advance(new X509Certificate(readFileSync(file)).validFromDate.getTime() - clock.now());
  const tls = { certFile: file, keyFile: file, listen: { host: '127.0.0.1', port: await freePort() } };
  const app = await startApp({ clock, config: { tls } });
  onTestFinished(() => app.close());
  Object.assign(user.env, { UMPIRE_URL: app.url });
  const pass = async (ms: number): Promise<void> => {
    for (const step of [ms, 5 * MINUTE_MS]) {
      clock.advance(step);
      await app.tick('evaluate-alerts', 'update-incidents');
    }
  };
  const exitCodes = async () => [(await user.run('status')).exitCode, (await user.run('check')).exitCode];

  await pass(40 * HOUR_MS);
  const named = { exitCode: 1, out: expect.stringContaining('TLS certificate is valid only until') };
  expect(await user.run('status')).toMatchObject(named);
  expect(await user.run('check')).toMatchObject(named);
  expect((await user.run('check', '--votes-only')).exitCode).toBe(0);

  const [incident] = (await app.admin.get('/v1/incidents?state=open')).body.items;
  const mute = (mutedUntil: string | null) =>
    app.admin.patch(`/v1/incidents/${incident.id}`).set('If-Match', '*').send({ mutedUntil }).expect(200);
  await mute(iso(plus(clock.now(), HOUR_MS)));
  expect(await exitCodes(), 'while it is muted').toEqual([1, 0]);
  await mute(null);
  expect(await exitCodes()).toEqual([1, 1]);

  install(90);
  await pass(HOUR_MS);
  expect(await exitCodes()).toEqual([0, 0]);

  expect(await user.run('freeze', 'testing', '--yes')).toMatchObject({ exitCode: 0 });
  expect((await user.run('status')).exitCode).toBe(1);
});

it('status says when Node.js has reached its end of life, but not to a customer, and no exit code changes', async () => {
  const app = await startApp();
  onTestFinished(() => app.close());
  using user = new User({ UMPIRE_TOKEN: ADMIN_TOKEN, UMPIRE_URL: app.url });
  expect((await user.run('status')).out).not.toContain('end of life');

  app.clock.advance(10 * 365 * DAY_MS);
  const { exitCode, out } = await user.run('status');
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(
    /Node\.js \d+, which reached its end of life on 20\d\d-.*Install a release/,
  );
  expect([exitCode, (await user.run('check')).exitCode]).toEqual([0, 0]);
  const { agent } = await app.tokenFor({ scopes: ['read'], customerId: await app.customer('ACME') });
  expect((await agent.get('/v1/fleet/summary').expect(200)).body.endOfLife).toBeNull();
});

it('check does not warn during the grace period of an incident, but after it', async () => {
  const app = await startAlertsApp();
  onTestFinished(() => app.close());
  using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
  const after = async (...steps: number[]) => {
    for (const seconds of steps) await app.pass(seconds);
    await app.vote(HEALTHY);
    const { items } = (await app.admin.get('/v1/incidents?state=open')).body;
    return [items.map(({ notified }: { notified: boolean }) => notified), (await user.run('check')).exitCode];
  };
  await app.vote(HEALTHY);
  await app.instance({ state: 'unreachable', findings: found('ssh_connect_timeout') });
  expect(await after(1, 60, 60)).toEqual([[false], 0]);
  expect(await after(60, 60)).toEqual([[true], 1]);
});
