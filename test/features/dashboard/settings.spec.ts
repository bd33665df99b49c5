/** @module-tag chromium */
/** @module-tag thorough */
import type { Browser, BrowserContextOptions } from 'playwright-core';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { launchBrowser, PHONE, Visitor } from '../../browser/browser.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startMailServer } from '../../unit/platform/mail/mail-server.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { ADMIN_TOKEN, presentClock, startApp } from '../app.ts';
import { ALLOWED } from '../delivery/receiver.ts';

const server = forAllTests(startWebServer);
const mail = forAllTests(startMailServer);
const app = forAllTests(() => {
  const smtp = { host: '127.0.0.1', port: mail.port, isTls: false, login: null, from: 'umpire@msp.example' };
  return startApp({ clock: presentClock(), config: { ...ALLOWED, smtp } });
});
let browser: Browser;
let customerId: string;
beforeAll(async () => {
  browser = await launchBrowser();
  customerId = await app.customer('Zahnarztpraxis Nord');
});
afterAll(() => browser.close());

const visit = async (path: string, token = ADMIN_TOKEN, options: BrowserContextOptions = {}): Promise<Visitor> => {
  const visitor = await Visitor.of(browser, app.url, options);
  onTestFinished(() => visitor.page.context().close());
  await visitor.signIn(token, path);
  await visitor.settled();
  return visitor;
};

const buttons = ({ page }: Visitor): Promise<string[]> => page.locator('main button').allInnerTexts();
const row = ({ page }: Visitor, text: string) => page.getByRole('row').filter({ hasText: text }).first();
const clickIn = (visitor: Visitor, text: string, name: string): Promise<void> =>
  row(visitor, text).getByRole('button', { name, exact: true }).click();
const objectionAt = ({ page }: Visitor, name: string): Promise<string> =>
  page.locator(`dialog label:has([name=${name}]) [role=alert]`).innerText();

/** @returns the body of the request that saving the dialog sends */
const saved = async (visitor: Visitor): Promise<unknown> => {
  const sending = visitor.page.waitForRequest((request) => request.method() === 'PATCH');
  await visitor.click('Save');
  await visitor.page.locator('dialog[open]').waitFor({ state: 'detached' });
  return (await sending).postDataJSON();
};

it('warns before approvals are required, and offers an approval only to somebody who can give it', async () => {
  const id = await app.customer('Careful');
  const first = await visit(`/customers/${id}`);
  expect(await buttons(first)).toEqual(expect.arrayContaining(['Delete', 'Erase']));
  expect(await first.inspect('settings-customer')).toEqual([]);
  await first.click('Require a second person for dangerous jobs');
  await first.sees('No colleague could approve your requests');
  await first.click('Require a second person for dangerous jobs');
  await first.sees('Stop requiring approvals');
  expect(await buttons(first)).not.toContain('Erase');

  const asker = await app.tokenFor({ scopes: ['admin'] });
  const { body: approval } = await asker.agent.post(`/v1/customers/${id}/waive-approvals`).expect(201);
  await first.open(`/approvals/${approval.id}`);
  await first.sees('Ask a colleague to approve it');
  expect(await buttons(first)).not.toContain('Approve and start');
  expect(await first.inspect('settings-approval')).toEqual([]);
  const second = await visit(`/approvals/${approval.id}`, (await app.tokenFor({ scopes: ['operate'] })).token);
  await second.click('Approve and start');
  await second.heading('approved');
  await second.page.locator('.menu').getByRole('link', { name: 'Approvals', exact: true }).waitFor();
});

it('keeps a reference with a space, and sends only what was changed', async () => {
  const admin = await visit(`/customers/${customerId}`);
  await admin.click('Edit');
  await admin.fill('References', 'crm:A 17, 4711');
  const externalRefs = [
    { system: 'crm', id: 'A 17' },
    { system: 'psa', id: '4711' },
  ];
  expect(await saved(admin)).toEqual({ externalRefs });
});

it('asks before it replaces the status links, and the old link then says so', async () => {
  const { body } = await app.admin.post(`/v1/customers/${customerId}/status-page`).expect(201);
  const admin = await visit(`/customers/${customerId}`);
  await admin.click('Replace the links');
  await admin.sees('The present links stop working at once');
  expect((await fetch(body.pageUrl)).status).toBe(200);
  await admin.click('Replace the links');
  await admin.sees('Copy it now');
  expect((await admin.page.goto(body.pageUrl))?.status()).toBe(404);
  await admin.sees('This link is no longer valid.');
});

it('shows a refusal at its field, in the unit of the field', async () => {
  const admin = await visit('/settings/renewal');
  await clickIn(admin, 'Nodes', 'Edit');
  await admin.fill('Lifetime in days', '90');
  await admin.fill('Days before', '80');
  await admin.click('Save');
  expect(await objectionAt(admin, 'renewBeforeMinutes')).toBe('Enter at least 7. Enter at most 67.');
  await admin.fill('Days before', '');
  expect(await saved(admin)).toEqual({ validityMinutes: 90 * 1_440 });

  await admin.open('/reports');
  await admin.click('Create a report');
  await admin.page.getByText('Options').click();
  await admin.fill('First day', '2099-02-01');
  await admin.fill('Last day', '2099-02-28');
  await admin.click('Create a report');
  expect(await objectionAt(admin, 'to')).toContain('must not end later than now');
  await admin.click('Close');
  await admin.click('Add');
  await admin.fill('Only for this customer', 'Zahnarztpraxis Nord');
  await admin.page.locator('dialog [name=customerId]:not([value=""])').waitFor({ state: 'attached' });
  await admin.page.getByLabel('One for each customer').check();
  await admin.click('Save');
  expect(await objectionAt(admin, 'forEachCustomer')).toContain('Choose either one customer');
});

it('asks at the field what a maintenance is for, and asks before it cancels a planned one', async () => {
  const admin = await visit('/settings/maintenance');
  await admin.click('Plan maintenance');
  await admin.fill('Reason', 'new switch');
  // The suggested start is the next full minute, which may come before the page shows the row.
  await admin.fill(/^From/, Temporal.Now.plainDateTimeISO().add({ hours: 1 }).toString({ smallestUnit: 'minute' }));
  await admin.click('Save');
  expect(await objectionAt(admin, 'clusterId')).toBe('Choose one cluster, customer or arbiter.');
  await admin.fill('or all clusters', 'Zahnarztpraxis Nord');
  await admin.page.locator('dialog [name=customerId]:not([value=""])').waitFor({ state: 'attached' });
  await admin.click('Save');
  await clickIn(admin, 'new switch', 'Cancel the maintenance');
  expect(await admin.page.locator('dialog').innerText()).toMatch(/Zahnarztpraxis Nord[^]*planned from .*new switch/);
  await admin.click('Cancel the maintenance');
  await admin.sees('No maintenance is planned');
});

it('marks a mail address that fails, and edits receivers', async () => {
  mail.refuse = { code: 550, words: 'No such user' };
  const gotify = {
    name: 'pager',
    format: 'gotify',
    url: `http://127.0.0.1:${server.port}`,
    credential: 'key',
    customerId,
  };
  await app.admin.post('/v1/webhooks').send(gotify).expect(201);
  const { body } = await app.admin.post('/v1/mail-recipients').send({ address: 'bereitschaft@msp.example' });
  await app.admin.post(`/v1/mail-recipients/${body.id}/test`).expect(202);
  await expect.poll(async () => (await app.admin.get('/v1/mail-recipients')).body.items[0].lastFailure).toBeDefined();
  const admin = await visit('/settings/notifications');
  expect(await row(admin, 'bereitschaft').innerText()).toContain('failed');
  expect(await admin.inspect('settings-receivers')).toEqual([]);
  await clickIn(admin, 'bereitschaft', 'Edit');
  await admin.page.getByLabel('Language').selectOption('de');
  expect(await saved(admin)).toEqual({ language: 'de' });
  expect((await app.admin.get(`/v1/mail-recipients/${body.id}`)).body.language).toBe('de');
  await clickIn(admin, 'pager', 'Edit');
  await admin.fill('URL', `https://127.0.0.1:${server.port}`);
  await admin.click('Save');
  expect(await objectionAt(admin, 'credential')).toContain('Enter the key or token again');
});

it('lets a token that only makes reports choose a customer, but not the archive', async () => {
  const reporter = await visit('/reports', (await app.tokenFor({ scopes: ['report'] })).token);
  await reporter.click('Create a report');
  expect(await reporter.page.locator('dialog option[value=audit]').count()).toBe(0);
  await reporter.fill('Only for this customer', 'zahnarztpraxis nord');
  await reporter.page.locator(`dialog [name=customerId][value="${customerId}"]`).waitFor({ state: 'attached' });
  await reporter.click('Create a report');
  await row(reporter, 'Zahnarztpraxis Nord').getByRole('button', { name: 'Download' }).waitFor();
});

it('offers a customer’s admin nothing that only the provider may do', async () => {
  const id = (await app.admin.post('/v1/customers').send({ name: 'Strict', requiresApproval: true })).body.id;
  const admin = await visit('/settings/alerts', (await app.tokenFor({ scopes: ['admin'], customerId: id })).token);
  expect(await buttons(admin)).toEqual([]);
  await admin.open(`/customers/${id}`);
  await row(admin, 'Nodes').getByRole('button', { name: 'Edit' }).waitFor();
  expect(await row(admin, 'Arbiters').getByRole('button').count()).toBe(0);
  for (const name of ['Stop requiring approvals', 'Erase']) expect(await buttons(admin)).not.toContain(name);
});

it('marks an expired token, and offers no change to the one from the environment', async () => {
  const expiresAt = new Date(app.clock.now() + 1_000).toISOString();
  await app.tokenFor({ name: 'visitor', scopes: ['read'], expiresAt });
  app.clock.advance(1_000);
  const admin = await visit('/settings/access');
  expect(await row(admin, 'visitor').innerText()).toContain('expired');
  expect(await row(admin, 'UMPIRE_ADMIN_TOKEN').getByRole('button').count()).toBe(0);
  expect(await admin.inspect('settings-tokens')).toEqual([]);
});

it('cuts off no table on a phone in German', async () => {
  const admin = await visit('/', ADMIN_TOKEN, { locale: 'de-DE', viewport: PHONE });
  for (const path of ['/reports', '/audit', '/settings/access', '/settings/notifications']) {
    await admin.open(path);
    await admin.page.locator('.table').first().waitFor();
    const hidden = '[...document.querySelectorAll(".table")].map((one) => one.scrollWidth - one.clientWidth)';
    expect.soft(Math.max(...(await admin.page.evaluate<number[]>(hidden))), path).toBe(0);
  }
});
