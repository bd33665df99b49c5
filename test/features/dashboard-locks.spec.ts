/** @module-tag chromium */
/** @module-tag thorough */
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launchBrowser, Visitor } from '../browser/browser.ts';
import { ADMIN_TOKEN, presentClock } from './app.ts';
import { SHARED, startLockApp, type LockApp } from './changes/lock-app.ts';

let app: LockApp, browser: Browser;
beforeAll(async () => {
  [app, browser] = await Promise.all([startLockApp({ app: { clock: presentClock() } }), launchBrowser()]);
});
afterAll(() => Promise.all([browser.close(), app.close()]));

const visit = async (token: string, locale = 'en-GB'): Promise<Visitor> => {
  const visitor = await Visitor.of(browser, app.url, { locale });
  await visitor.signIn(token, `/clusters/${app.clusterId}`);
  return visitor;
};

it('a cluster’s page follows its reboot lock in each language, and breaks it after naming the consequence', async () => {
  using pve = await app.becomeProxmox();
  pve.site.guest(100, SHARED).guest(101, SHARED, { ha: null });
  await app.tick('look-at-nodes', 'look-at-arbiter', 'read-guests');
  const admin = await visit(ADMIN_TOKEN);
  await admin.sees('Announce a reboot');
  const { id, nodeName } = await app.grant(1, { owner: 'anna@laptop' });
  await admin.sees(`${nodeName} may be updated.`);
  await admin.sees('anna@laptop');
  expect(await admin.page.getByText('Announce a reboot').count()).toBe(0);
  await app.release(id, { owner: 'anna@laptop' });
  await app.round(id);
  await admin.sees(`${nodeName} has not rebooted`);
  expect(await admin.inspect('lock')).toEqual([]);

  const { token } = await app.tokenFor({ scopes: ['operate'], customerId: app.customerId });
  for (const [locale, who, text, buttons] of [
    ['de-DE', ADMIN_TOKEN, 'hat die Neustartsperre', 1],
    ['fr-FR', token, 'a le verrou de redémarrage', 0],
  ] as const) {
    const visitor = await visit(who, locale);
    await visitor.page.getByRole('heading', { name: `${nodeName} ${text}` }).waitFor();
    // The lock's own maintenance window would only repeat it.
    expect(await visitor.page.getByText('is being updated').count()).toBe(0);
    expect(await visitor.page.getByRole('button', { name: /^(Aufbrechen|Forcer)/ }).count()).toBe(buttons);
    expect([...(await visitor.inspect(`lock-${locale}`)), ...visitor.faults]).toEqual([]);
  }

  await admin.click('Break…');
  await admin.sees('the cluster stops');
  expect([await admin.inspect('lock-break'), (await app.lock(id)).state]).toEqual([[], 'returning']);
  await admin.click('Break the reboot lock');
  await admin.sees('Guests to move back');
  expect(await app.lock(id)).toMatchObject({ isBroken: true });
  await admin.click('Close');
  await admin.sees('Announce a reboot');
  expect(admin.faults).toEqual([]);
});
