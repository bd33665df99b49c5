/** @module-tag chromium */
/** @module-tag thorough */
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launchBrowser, Visitor } from '../../browser/browser.ts';
import { ADMIN_TOKEN, TestClock } from '../app.ts';
import { ISO, LOCAL, SHARED, startGuestsApp, type GuestsApp } from './guests-app.ts';

let app: GuestsApp, browser: Browser, admin: Visitor;
beforeAll(async () => {
  const clock = new TestClock();
  clock.advance(Date.now() - 300_000 - clock.now());
  [app, browser] = await Promise.all([startGuestsApp(undefined, { clock }), launchBrowser()]);
  app.site.guest(100, `name: mail\n${SHARED}`).guest(101, `name: till\n${LOCAL}\n${ISO}`);
  app.site.guest(102, SHARED, { ha: null }).guest(103, `name: <b>test\n${LOCAL}`, { node: app.names[1] });
  await app.pass(1);
  admin = await Visitor.of(browser, app.url);
  await admin.signIn(ADMIN_TOKEN);
});
afterAll(() => Promise.all([browser.close(), app.close()]));

const load = async (path: string): Promise<void> => {
  await admin.page.goto(path);
  await admin.settled();
};

it('names the cluster on the first page, and lets its guests be marked and its failure be simulated', async () => {
  await admin.sees('Clusters with unprotected guests');
  await load(`/clusters/${app.clusterId}`);
  await admin.heading('but not all guests');
  await admin.sees('1 of 4 guests would restart.');
  await admin.page
    .getByRole('row', { name: /VM 103/ })
    .getByRole('button', { name: 'Not needed' })
    .click();
  await admin.sees('1 of 3 guests would restart.');
  expect(await admin.inspect('guests')).toEqual([]);
  await admin.page.locator('button.seat').first().click();
  await expect.poll(() => admin.page.getByRole('row', { name: /VM 101 \(till\).*stays down/ }).count()).toBe(2);
});

it('shows what has become of them after a failure, in place of their old predictions', async () => {
  app.power(false);
  await app.pass(1);
  app.site.move(100, app.names[1], { startedAt: app.site.now + 30 });
  app.site.move(101, app.names[1], { startedAt: null, haState: 'error' });
  await app.pass(1);
  const [incident] = await app.incidents();
  for (const path of [`/incidents/${incident?.id}`, `/clusters/${app.clusterId}`]) {
    await load(path);
    await admin.page.getByRole('row', { name: /VM 100 \(mail\) runs again/ }).waitFor();
    await admin.page.getByRole('row', { name: /VM 101 \(till\) does not run.*HA has given up/ }).waitFor();
  }
  await admin.sees('If another node fails:');
  expect([await admin.page.getByText('stays down').count(), await admin.inspect('guests-down')]).toEqual([0, []]);
});
