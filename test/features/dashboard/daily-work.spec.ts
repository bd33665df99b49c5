/** @module-tag chromium */
/** @module-tag thorough */
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { launchBrowser, Visitor } from '../../browser/browser.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { ADMIN_TOKEN, presentClock, startApp } from '../app.ts';
import { created } from '../changes/jobs-app.ts';
import { ALLOWED, deliveriesOf, enqueue, registerAt } from '../delivery/receiver.ts';

const server = forAllTests(startWebServer);
const app = forAllTests(() => startApp({ clock: presentClock(), config: ALLOWED }));
let browser: Browser, admin: Visitor;
beforeAll(async () => {
  browser = await launchBrowser();
});
beforeEach(async () => {
  admin = await Visitor.of(browser, app.url, { timezoneId: 'Europe/Berlin' });
  await admin.signIn(ADMIN_TOKEN);
  return () => admin.page.context().close();
});
afterAll(() => browser.close());

const itemsOf = async (path: string) => (await app.admin.get(`/v1/${path}`).expect(200)).body.items;
const row = (text: string) => admin.page.getByRole('row').filter({ hasText: text }).first();
const clickIn = (text: string, name: string) => row(text).getByRole('button', { name, exact: true }).click();
const closed = () => admin.page.locator('dialog[open]').waitFor({ state: 'detached' });
const save = () => admin.click('Save').then(closed);

it('keeps typed text through Esc, Back and a reload, until it is saved or discarded', async () => {
  await admin.click('Customers');
  await admin.click('Add a customer');
  await admin.page.keyboard.press('Escape');
  await closed();
  await admin.click('Add a customer');
  await admin.fill('Notes', 'Call the');
  await admin.page.keyboard.press('Escape');
  await admin.page.keyboard.type(' owner');
  for (let count = 0; count < 3; count += 1) await admin.page.keyboard.press('Escape');
  await admin.sees('This is not saved yet.');
  expect(await admin.inspect('unsaved')).toEqual([]);
  await admin.page.goBack();
  const asked = admin.page.waitForEvent('dialog').then((question) => question.dismiss());
  await Promise.all([asked, admin.leaveBy('setTimeout(() => location.reload())')]);
  expect(await admin.page.locator('dialog[open] [name=notes]').inputValue()).toBe('Call the owner');
  await admin.click('Close');
  await closed();
});

it('schedules a report without a cron line, and keeps a custom one through an edit', async () => {
  await admin.open('/reports');
  await admin.click('Add');
  await admin.sees('There is no mail server');
  expect(await admin.page.locator('dialog').getByLabel('E-mail').isChecked()).toBe(false);
  await admin.page.getByLabel('How often').selectOption({ label: 'weekly' });
  expect(await admin.page.locator('dialog [name=cron]').isVisible()).toBe(false);
  expect(await admin.inspect('report-schedule')).toEqual([]);
  await save();
  expect(await itemsOf('report-schedules')).toMatchObject([{ cron: '0 6 * * 1', timeZone: 'Europe/Berlin' }]);
  await clickIn('weekly', 'Edit');
  await admin.page.getByLabel('How often').selectOption({ label: 'monthly' });
  await save();
  expect(await itemsOf('report-schedules')).toMatchObject([{ covers: 'month', cron: '0 6 1 * *' }]);

  const custom = { kind: 'access', format: 'csv', covers: 'month', cron: '30 7 3 * *', timeZone: 'Asia/Tokyo' };
  const id = await created(app.admin, '/v1/report-schedules', custom);
  await admin.page.reload();
  await clickIn('Access', 'Edit');
  await admin.page.locator('dialog').getByLabel('Language').selectOption('fr');
  await save();
  expect((await itemsOf('report-schedules'))[0]).toMatchObject({ ...custom, id, language: 'fr' });
  expect(await admin.inspect('report-schedules')).toEqual([]);
});

it('sets the hours for renewals without a cron line', async () => {
  await admin.open('/settings/renewal');
  await admin.click('Add');
  await admin.page.getByLabel('Day of the week').selectOption({ label: 'Sunday' });
  await admin.fill('Reason', 'quiet night');
  expect(await admin.inspect('renewal-hours')).toEqual([]);
  await save();
  expect(await itemsOf('rotation-schedules')).toMatchObject([{ cron: '0 3 * * 0' }]);
});

it('sends a failed delivery again at once, and finds out by itself that a corrected address works', async () => {
  server.answer = (response) => void response.writeHead(response.req.url === '/right' ? 200 : 500).end();
  const { id } = await registerAt(app, server, { name: 'tickets' });
  const attempts = async (): Promise<number> => {
    await app.tick('deliver-notices');
    return (await deliveriesOf(app, `/v1/webhooks/${id}`)).flatMap(({ log }) => log).length;
  };
  await enqueue(app);
  await expect.poll(attempts).toBe(1);
  await registerAt(app, server, { name: 'channel', format: 'slack' });
  await admin.open('/settings/notifications');
  expect(await row('tickets').innerText()).toContain('New secret');
  expect(await row('channel').innerText()).not.toContain('New secret');
  await clickIn('tickets', 'Deliveries');
  await admin.sees('An alert opens');
  expect(await admin.inspect('deliveries')).toEqual([]);
  await admin.click('Send again');
  await expect.poll(attempts).toBe(2);
  await admin.click('Close');
  await clickIn('tickets', 'Edit');
  await admin.fill('URL', `http://127.0.0.1:${server.port}/right`);
  await save();
  await expect.poll(attempts).toBe(4);
  await expect.poll(() => row('tickets').innerText(), { timeout: 30_000 }).not.toContain('failed');
});

it('says in the audit log what changed in the words of the forms, with local times', async () => {
  const { id } = await registerAt(app, server, { name: 'chat' });
  const change = { url: `http://127.0.0.1:${server.port}/other`, monthlyTest: true, events: ['report.ready'] };
  await app.admin.patch(`/v1/webhooks/${id}`).set('If-Match', '*').send(change).expect(200);
  await app.tokenFor({ name: '2099-01-01T00:00:00.000Z', scopes: ['report'], expiresAt: '2099-07-01T10:00:00.000Z' });
  await admin.open('/audit');
  await admin.sees('Token created');
  const text = await admin.page.locator('tbody').innerText();
  expect(text).not.toMatch(/urlDigest|monthlyTest|expiresAt|true|2099-07/);
  for (const words of ['URL: changed', 'Monthly test: off → on', 'Events: – → A report is ready'])
    expect(text).toContain(words);
  for (const words of ['Name: 2099-01-01T00:00:00.000Z', 'May: create reports', 'Expires: 1 Jul 2099, 12:00'])
    expect(text).toContain(words);
  expect(await admin.inspect('audit-words')).toEqual([]);
});
