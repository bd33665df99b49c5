import { beforeAll, describe, expect, it } from 'vitest';
import { User } from '../../cli/user.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN, startApp } from '../app.ts';
import { apply, exported, FLEET, MONTHLY, SATURDAYS, SECRET_URL, send } from './fleet.ts';

describe('the plan of a fleet file', () => {
  const app = forAllTests(() => startApp({ config: { webhookAllow: ['127.0.0.1/32'] } }));
  const user = forAllTests(() => new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN }));
  beforeAll(() => apply(app.admin, FLEET));
  const outline = async (fleet: object) => (await apply(app.admin, fleet)).outline;
  const window = { customer: 'Dental', from: '2026-12-26T20:00:00Z', to: '2026-12-26T22:00:00Z', reason: 'Disks' };

  it.each([
    ['rotationSchedules', { ...SATURDAYS, timeZone: 'Europe/Berln' }, 'Enter a time zone'],
    ['rotationSchedules', { ...SATURDAYS, cron: '0 25 * * 0' }, 'hour (0 to 23)'],
    ['rotationSchedules', { ...SATURDAYS, cron: '0 5 * *' }, 'Enter five fields'],
    ['rotationSchedules', { ...SATURDAYS, cron: '0 5 31 2 *' }, 'never opens'],
    ['rotationSchedules', { ...SATURDAYS, durationMinutes: 2 }, 'from 15 to'],
    ['renewalPolicies', { certificates: 'client', validityMinutes: 6 }, 'The validity'],
    ['renewalPolicies', { certificates: 'server', customer: 'Dental', validityMinutes: 600 }, 'belong to the arbiters'],
    ['reportSchedules', { ...MONTHLY, timeZone: 'Europe/Berln' }, 'Enter a time zone'],
    ['reportSchedules', { ...MONTHLY, format: 'zip' }, 'only the format zip'],
    ['reportSchedules', { ...MONTHLY, customer: 'Dental', forEachCustomer: true }, 'either one customer'],
    ['alertRules', { rule: 'arbiter_unreachable', customer: 'Dental', enabled: false }, 'In the alert rule'],
    ['maintenanceWindows', { ...window, from: '2026-12-27T20:00:00Z' }, 'In the maintenance window'],
    ['maintenanceWindows', { ...window, to: '2027-12-26T20:00:00Z' }, '30 days'],
    ['webhooks', { name: 'chat', url: 'ftp://127.0.0.1/secret-path' }, 'must begin with https://'],
    ['webhooks', { name: 'chat', url: 'http://127.0.0.2:9999/secret-path' }, 'In the webhook chat'],
    ['webhooks', { name: 'chat', url: SECRET_URL, format: 'pagerduty' }, 'In the webhook chat'],
    ['webhooks', { name: 'tickets', url: `${SECRET_URL}#part` }, 'Remove everything from "#"'],
    ['webhooks', { name: 'tickets', format: 'pagerduty' }, 'In the webhook tickets'],
    ['credentials', { name: 'own', user: 'root', privateKey: 'secret-path' }, 'In the credential own'],
    ['credentials', { name: 'own', user: 'root', customer: 'Dental', shared: true }, 'cannot be shared'],
    ['credentials', { name: 'umpire (root) for Dental', user: 'root', customer: 'Dental', shared: true }, 'be shared'],
  ])('refuses in %s the entry %j, and so does applying, before any change', async (section, entry, says) => {
    const before = await exported(app.admin);
    for (const dryRun of [true, false]) {
      const file = { customers: [{ name: 'Early' }], [section]: [entry] };
      const { body, text } = await send(app.admin, file, { dryRun }).expect(400);
      expect(body).toMatchObject({
        code: 'fleet_entry_refused',
        detail: expect.stringContaining(says),
        findings: [{ subject: `fleet.${section}.0` }],
      });
      expect(text).not.toContain('secret-path');
    }
    expect(await exported(app.admin)).toEqual(before);
  });

  it.each([
    ['rotationSchedules', [SATURDAYS, { ...SATURDAYS, reason: 'Other words' }]],
    ['rotationSchedules', [{ ...SATURDAYS, reason: 'Other words' }, SATURDAYS]],
    ['reportSchedules', [MONTHLY, { ...MONTHLY, cron: '0 7 2 * *' }]],
  ])('refuses two %s of which Umpire would keep only one', async (section, entries) => {
    const { body } = await send(app.admin, { [section]: entries }, { dryRun: true }).expect(400);
    expect(body.detail).toContain(`fleet.${section}.0 and fleet.${section}.1`);
  });

  it.each([
    { reason: 'As agreed with Kim' },
    // Umpire takes it for the same schedule as the stored one.
    { timeZone: 'europe/berlin' },
  ])('replaces a rotation schedule that differs only in %j', async (change) => {
    await apply(app.admin, { rotationSchedules: [SATURDAYS] });
    const file = { rotationSchedules: [{ ...SATURDAYS, ...change }] };
    expect((await outline(file)).join('\n')).toContain(Object.values(change)[0]);
    expect(await outline(file)).toEqual([]);
    const { rotationSchedules } = await exported(app.admin);
    expect(rotationSchedules?.filter(({ customer }) => customer === undefined)).toEqual(file.rotationSchedules);
  });

  it('changes the reason of a maintenance window that has not begun', async () => {
    await apply(app.admin, { maintenanceWindows: [window] });
    const file = { maintenanceWindows: [{ ...window, reason: 'Fans' }] };
    expect([await outline(file), await outline(file)]).toEqual([[expect.stringContaining('reason: Disks → Fans')], []]);
    const { maintenanceWindows } = await exported(app.admin);
    expect(maintenanceWindows?.filter(({ customer }) => customer === 'Dental')).toMatchObject([{ reason: 'Fans' }]);
  });

  it('changes what a maintenance window that has not begun allows, and exports that', async () => {
    await apply(app.admin, { maintenanceWindows: [window] });
    const allowed = { stopsCluster: true, allowsRenewals: true };
    const file = { maintenanceWindows: [{ ...window, ...allowed }] };
    expect([await outline(file), await outline(file)]).toEqual([
      [expect.stringContaining('stopsCluster: false → true')],
      [],
    ]);
    const { maintenanceWindows } = await exported(app.admin);
    expect(maintenanceWindows?.filter(({ customer }) => customer === 'Dental')).toMatchObject([allowed]);
  });

  it('shows the values of a new policy and a new alert rule', async () => {
    const renewalPolicies = [{ certificates: 'client', customer: 'Dental', validityMinutes: 600 }];
    const alertRules = [{ rule: 'vote_lost', customer: 'Dental', afterSeconds: 90 }];
    expect(await outline({ renewalPolicies, alertRules })).toEqual([
      '+ renewal policy for client certificates of Dental: validityMinutes: 600',
      expect.stringMatching(/^\+ alert rule vote_lost of Dental: enabled: true, .*afterSeconds: 90/),
    ]);
  });

  const hours = (cron: string, zone: string) =>
    `rotationSchedules:\n  - cron: ${cron}\n    timeZone: ${zone}\n    durationMinutes: 60\n    reason: Agreed`;

  it.each([
    [hours('0 5 * * 0', 'Europe/Berln'), /line 4: .*Enter a time zone/],
    [hours('*/5 * * * *', 'UTC'), /line 4: .*in quotes/],
    ['rotationSchedule:\n  - cron: 0 5 * * 0', /line 3: the file has no field "rotationSchedule"/],
    ['alertRules:\n  - rule: vote_lost\n    afterSecond: 9', /line 5: .*no field "afterSecond"/],
    ['alertRules:\n  - rule: vote_lost\n    afterSeconds: -90', /line 5: .*must not be negative/],
    ['credentials:\n  - { name: own, user: root, privateKeyFile: no.key }', /line 4: In the credential own/],
  ])('names the line of the mistake in %j', async (mistake, says) => {
    user.file('no.key', 'This is no key.');
    const file = user.file('fleet.yaml', `customers:\n  - name: Early\n${mistake}\n`);
    expect(await user.run('apply', file, '--plan')).toMatchObject({ exitCode: 2, err: expect.stringMatching(says) });
  });
});
