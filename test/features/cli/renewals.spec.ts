import { describe, expect, it } from 'vitest';
import { DAY_MS, plus } from '../../../src/kernel/time.ts';
import { User } from '../../cli/user.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { anyError } from '../../unit/any-finding.ts';
import { ADMIN_TOKEN, startApp } from '../app.ts';
import { startRenewalApp } from '../renewal/renewal-app.ts';

describe('umpire renewals', () => {
  const app = forEachTest(() => startRenewalApp(startApp));
  const user = forEachTest(() => new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN, TZ: 'Europe/Paris' }));
  const set = (...flags: string[]) => user.run('renewals', 'set', ...flags);
  const read = async (path: string) => (await app.admin.get(`/v1/${path}`).expect(200)).body;

  it('sets the fleet’s lifetime and hours, and changes nothing the second time', async () => {
    const flags = ['--lifetime', '90d', '--hours', 'Saturdays 02:30'];
    const first = await set(...flags);
    expect(first.out).toMatch(/^Nodes’ certificates last 90 days, and renew 30 days before they end/);
    expect(first.out).toContain('Renewals may begin: Saturdays 02:30-05:30 (Europe/Paris).');
    expect(await read('renewal-policies/client')).toMatchObject({ validityMinutes: 129_600, source: 'everybody' });
    expect((await read('rotation-schedules')).items).toMatchObject([
      { cron: '30 2 * * 6', durationMinutes: 180, timeZone: 'Europe/Paris', customerId: null },
    ]);
    const { size } = await read('audit/checkpoint');
    expect(await set(...flags)).toEqual(first);
    expect(await read('audit/checkpoint')).toMatchObject({ size });
  });

  it('replaces one customer’s hours, keeps them if the new ones are refused, and removes them with "default"', async () => {
    const customer = ['--customer', app.customerId];
    await set('--hours', 'daily 03:00');
    await set(...customer, '--hours', 'Sat 01:00', '--hours', 'Sun 01:00', '--lifetime', '30d');
    expect((await set(...customer, '--hours', 'Sat 01:00-02:00')).out).toContain(
      'begin: Saturdays 01:00-02:00 (Europe/Paris).',
    );
    expect(await set(...customer, '--hours', 'Mon 01:00', '--zone', 'Mars/Olympus')).toMatchObject({ exitCode: 2 });
    expect((await read('rotation-schedules')).items).toMatchObject([{ cron: '0 1 * * 6' }, { cron: '0 3 * * *' }]);
    expect((await user.run('renewals')).out).toContain('Exceptions: 1 schedule');
    const { out } = await set(...customer, '--hours', 'default', '--lifetime', 'default');
    expect(out).toContain('begin: daily 03:00-06:00');
    expect(await read(`renewal-policies/client?customerId=${app.customerId}`)).toMatchObject({ source: 'default' });
  });

  it.each([
    [['--lifetime', '30d', '--hours', 'Mon 10:00', '--zone', 'Europe/Pariss'], /^Enter a time zone/m],
    [['--lifetime', 'default', '--hours', 'Mon 10:00', '--hours', 'Tue 10:00-10:05'], /^The duration must/m],
    [['--lifetime', '900d', '--hours', 'default'], /^The validity/m],
  ])('changes nothing if a part of %j is refused', async (flags, says) => {
    await set('--customer', app.customerId, '--lifetime', '90d', '--hours', 'Sat 01:00');
    const { size } = await read('audit/checkpoint');
    const refused = await set('--customer', app.customerId, ...flags);
    expect(await read('audit/checkpoint')).toMatchObject({ size });
    expect(refused).toMatchObject({ exitCode: 2, err: expect.stringMatching(says) });
  });

  it('takes the zone of the present hours, or else of the fleet’s', async () => {
    const customer = ['--customer', app.customerId];
    await set('--hours', 'daily 03:00', '--zone', 'Asia/Tokyo');
    expect((await set(...customer, '--hours', 'Sat 01:00')).out).toContain('Saturdays 01:00-04:00 (Asia/Tokyo).');
    await set(...customer, '--hours', 'Sat 01:00', '--zone', 'America/Lima');
    expect((await set(...customer, '--hours', 'Sun 01:00')).out).toContain('Sundays 01:00-04:00 (America/Lima).');
  });

  it('says that a renewal will not wait for hours that come after its last call', async () => {
    // By the command's own clock, the certificate must not have expired.
    app.clock.advance(Math.max(0, Date.now() - app.clock.now()));
    const now = app.clock.now();
    const day = new Date(now + 4 * DAY_MS).toLocaleDateString('en', { weekday: 'short' });
    await set('--hours', `${day} 02:30`);
    await app.change({ notBefore: plus(now, -8 * DAY_MS), notAfter: plus(now, 2 * DAY_MS) });
    await app.pass();
    expect((await user.run('renewals')).out).toMatch(/by itself at 20.*, outside its hours/);
  });

  it.each([
    [[], /Say what to set/],
    [['--hours', 'at night'], /Write it like "Saturdays 02:30"/],
    [['--lifetime', '90'], /with its unit/],
    [['--lifetime', '90d', '--renew-before', '80d'], /7 days to 67 days/],
  ])('refuses %j, and says what is allowed', async (flags, says) => {
    expect(await set(...flags)).toMatchObject({ exitCode: 2, err: expect.stringMatching(says) });
  });

  it('shows when a renewal is due, until when it waits for its hours, and why it has failed', async () => {
    await app.pass();
    expect(await user.run('renewals')).toMatchObject({ exitCode: 0, out: expect.stringMatching(/by itself, from 20/) });
    await set('--hours', 'Saturdays 02:30');
    await app.change({
      notBefore: plus(app.clock.now(), -300 * DAY_MS),
      notAfter: plus(app.clock.now(), 900 * DAY_MS),
    });
    await set('--lifetime', '90d');
    app.clock.advance(DAY_MS);
    await app.pass();
    expect((await user.run('renewals')).out).toContain('waits for its hours until 2026-11-28 02:30 +01:00');
    app.rotations = anyError('membership_differs', 'c1', 'A node is away.');
    await set('--hours', 'default');
    await app.pass();
    expect(await user.run('renewals')).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('NO: A node is away.'),
    });
  });
});
