/** @module-tag thorough */
import { expect, it } from 'vitest';
import { User } from '../../cli/user.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ABSENT, found, LOST, startAlertsApp } from '../alerts/alerts-app.ts';

const app = forAllTests(startAlertsApp);
const user = forAllTests(
  async () => new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: (await app.tokenFor({ scopes: ['operate'] })).token }),
);

it('the umpire command takes an alert, links its ticket and mutes it', async () => {
  expect(await user.run('take', 'duo')).toMatchObject({
    exitCode: 1,
    err: expect.stringContaining('no open incident'),
  });
  await app.vote(LOST);
  await app.pass(600);
  for (const args of [
    ['take', 'duo', 'on', 'my', 'way'],
    ['ticket', 'duo', 'PSA:T-2042'],
    ['mute', 'psa:T-2042', '1h30m', 'parts', 'ordered'],
  ])
    expect(await user.run(...args)).toMatchObject({ exitCode: 0 });
  expect(await user.run('alerts', 'duo')).toMatchObject({
    exitCode: 1,
    out: expect.stringMatching(/^Bakery +critical +duo .* of a test, T-2042, muted /m),
  });
  expect((await user.run('status')).out).toMatch(
    /\(taken by .*of a test, T-2042, muted\)[^]*Note: on my way\n +Note: parts ordered\n/,
  );
  expect((await user.run('mute', 'duo', '2')).exitCode).toBe(2);
  expect(await user.json('mute', 'duo', 'off')).toMatchObject({
    items: expect.arrayContaining([expect.objectContaining({ mutedUntil: null, note: 'parts ordered' })]),
  });
});

it('the audit log shows each of these once, with its cluster and its value', async () => {
  const { out } = await user.run('audit');
  expect(out.split('\n').filter((line) => /(alert|incident)\.(taken|ticket|note|muted)/.test(line))).toEqual([
    expect.stringMatching(/incident\.taken +duo +Bakery/),
    expect.stringMatching(/incident\.ticket-changed +duo +Bakery +ticket: (– → )?psa T-2042$/),
    expect.stringMatching(/incident\.muted +duo +Bakery +until: \d{4}-/),
    expect.stringMatching(/incident\.muted +duo +Bakery +until: off$/),
  ]);
  expect(out).not.toMatch(/=|\[\]/);
  expect((await user.run('audit', '--csv')).out).toMatch(/^time,who,what,customer,details\n[^]*alert\.taken/);
});

it('the command asks before it undoes what a colleague has done', { tags: 'script' }, async () => {
  const { token } = await app.tokenFor({ scopes: ['operate'] });
  using colleague = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: token });
  await user.run('mute', 'duo', '8h');
  const handling = async () => (await app.admin.get('/v1/incidents?state=open').expect(200)).body.items;
  const before = await handling();
  for (const args of [
    ['take', 'duo'],
    ['take', 'duo', '--give-back'],
    ['mute', 'duo', '1h'],
    ['ticket', 'duo', 'psa:T-1'],
  ]) {
    const running = colleague.type(...args);
    await running.answer(/taken by .*T-2042[^]*\[y\/N/, 'n');
    await running.ended();
  }
  expect(await handling()).toEqual(before);
  expect(await user.run('take', 'duo')).toMatchObject({ exitCode: 0, err: '' });
  expect(await colleague.run('take', 'duo')).toMatchObject({ exitCode: 0, err: expect.stringContaining('taken by') });
});

it('taking a cluster that is part of its arbiter’s incident says how to take that one', async () => {
  await app.instance({ state: 'unreachable', findings: found('ssh_connect_timeout') });
  await app.vote(
    { ...ABSENT, findings: found('arbiter_unreadable', 'device_not_connected') },
    await app.cluster('beta'),
  );
  await app.pass(60);
  await app.pass(60);
  expect((await user.run('status')).out).toMatch(/^north [^]*\n +No message yet\. One is due in .* if this lasts\.$/m);
  expect((await user.run('take', 'beta', 'on it')).out).toMatch(
    /alerts? taken\.\nIt is part of the incident of north, which was not changed: .*\n.*\n +umpire take north 'on it'\n$/,
  );
  expect((await user.run('mute', 'beta', '2h')).out).toContain('umpire mute north 2h');
  expect((await user.run('take', 'north', 'on it')).out).toBe('north: 1 incident taken.\n');
});

it('the monitoring plugin prints a name as text, not as HTML, a state or performance data', async () => {
  const name = '<a href=//x.example>Pay</a> | x=1 \\n[OK] (!)';
  await app.admin.patch(`/v1/customers/${app.customerId}`).set('If-Match', '*').send({ name }).expect(200);
  const { out } = await user.run('check', 'duo');
  expect(out).toContain('‹a href=//x.example›Pay‹/a› / x=1 /n[ OK ] ( ! )');
  expect(out.match(/[<>|]/g)).toEqual(['|']);
});
