import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { User } from '../../cli/user.ts';
import { LOST, startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';

let app: AlertsApp;
let user: User;
beforeAll(async () => {
  app = await startAlertsApp();
  user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: (await app.tokenFor({ scopes: ['operate'] })).token });
});
afterAll(async () => {
  user[Symbol.dispose]();
  await app.close();
  vi.restoreAllMocks();
});

it('the umpire command takes an alert, links its ticket and mutes it', async () => {
  expect(await user.run('take', 'duo')).toMatchObject({ exitCode: 1, err: expect.stringContaining('no open alert') });
  await app.vote(LOST);
  await app.pass(600);
  for (const args of [
    ['take', 'duo', 'on', 'my', 'way'],
    ['ticket', 'duo', 'PSA:T-2042'],
    ['mute', 'psa:T-2042', '1h30m'],
  ])
    expect(await user.run(...args)).toMatchObject({ exitCode: 0 });
  expect(await user.run('alerts', 'duo')).toMatchObject({
    exitCode: 1,
    out: expect.stringMatching(/^critical +duo +Bakery .* of a test, T-2042, muted /m),
  });
  expect((await user.run('status')).out).toContain('of a test, T-2042');
  expect((await user.run('mute', 'duo', '2')).exitCode).toBe(2);
  expect(await user.json('mute', 'duo', 'off')).toMatchObject({
    items: expect.arrayContaining([expect.objectContaining({ mutedUntil: null, note: 'on my way' })]),
  });
});

it('the monitoring plugin prints a name as text, not as HTML, a state or performance data', async () => {
  const name = '<a href=//x.example>Pay</a> | x=1 \\n[OK] (!)';
  await app.admin.patch(`/v1/customers/${app.customerId}`).set('If-Match', '*').send({ name }).expect(200);
  const { out } = await user.run('check', 'duo');
  expect(out).toContain('‹a href=//x.example›Pay‹/a› / x=1 /n[ OK ] ( ! )');
  expect(out.match(/[<>|]/g)).toEqual(['|']);
});
