/** @module-tag chromium */
/** @module-tag thorough */
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Incident } from '../../../client/umpire.ts';
import { launchBrowser, PHONE, Visitor } from '../../browser/browser.ts';
import { ADMIN_TOKEN, presentClock, type Agent } from '../app.ts';
import { LOCAL, SHARED, startGuestsApp, type GuestsApp } from '../guests/guests-app.ts';
import { patch } from '../records/requests.ts';

const LONG_URL = `https://tickets.example/${'a1b2c3'.repeat(30)}`;

let app: GuestsApp, browser: Browser, admin: Visitor, colleague: Agent;
let clusterPage: string, incidentPath: string, shownName: string;

beforeAll(async () => {
  [app, browser] = await Promise.all([startGuestsApp(undefined, { clock: presentClock() }), launchBrowser()]);
  app.site.guest(100, SHARED).guest(101, LOCAL);
  await app.pass(0);
  colleague = (await app.tokenFor({ scopes: ['operate'], name: 'night shift' })).agent;
  clusterPage = `/clusters/${app.clusterId}`;
  const { customerName, name } = (await app.admin.get(`/v1${clusterPage}`)).body;
  shownName = `${customerName} / ${name}`;
  admin = await Visitor.of(browser, app.url);
  await admin.signIn(ADMIN_TOKEN, clusterPage);
});
afterAll(() => Promise.all([browser.close(), app.close()]));

const incident = async (): Promise<Incident> => (await app.admin.get(`/v1${incidentPath}`).expect(200)).body;
const closed = (): Promise<void> => admin.page.locator('dialog[open]').waitFor({ state: 'detached' });

it('keeps a guest in sight that is not needed', async () => {
  await admin.click('Not needed');
  await admin.sees('1 of 1 guest would restart.');
  await admin.click('Count it again');
  await admin.sees('1 of 2 guests would restart.');
  expect(await admin.inspect('fleet-cluster')).toEqual([]);
});

it('sends only what was changed in a node, and refuses a name that has grown old', async () => {
  await admin.page.getByRole('row', { name: app.names[0] }).getByRole('button', { name: 'Edit' }).click();
  await admin.fill('SSH port', '2222');
  const sent = admin.page.waitForRequest((request) => request.method() === 'PATCH');
  await admin.click('Save');
  expect((await sent).postDataJSON()).toEqual({ sshPort: 2222 });
  await admin.page.goto(clusterPage);
  await admin.click('Rename');
  await admin.page.locator('dialog[open]').waitFor();
  await patch(app.admin, `/v1${clusterPage}`, { tags: ['ring-1'] }).expect(200);
  await admin.fill('Name', 'other');
  await admin.click('Save');
  await admin.sees('Somebody changed this a moment ago.');
  await admin.click('Close');
});

it('offers a reader no change, and nobody the deletion of a node that votes', async () => {
  expect(await admin.page.getByRole('button', { name: /^(Delete|Forget)$/ }).allInnerTexts()).toEqual(['Forget']);
  const reader = await Visitor.of(browser, app.url);
  await reader.signIn((await app.tokenFor({ scopes: ['read'], customerId: app.customerId })).token, clusterPage);
  await reader.sees('1 of 2 guests would restart.');
  expect(await reader.page.locator('main button:not(.seat):visible').allInnerTexts()).not.toContainEqual(
    expect.stringMatching(/Rename|Forget|Edit|Route|Add|Plan|Announce|needed|Check now/),
  );
  await reader.click('Check guests');
  await reader.settled();
  expect(await reader.page.locator('dialog[open]').count()).toBe(0);
  await reader.page.close();
});

it('keeps the note that a colleague writes while somebody mutes', async () => {
  app.power(false);
  for (const minutes of [0.1, 0.2, 0.5]) await app.pass(minutes);
  incidentPath = `/incidents/${(await app.incidents()).find(({ severity }) => severity === 'error')?.id}`;
  await patch(colleague, `/v1${incidentPath}`, { note: LONG_URL }).expect(200);
  await admin.page.goto(incidentPath);
  await admin.click('Mute');
  await admin.sees('No updates are sent');
  expect(await admin.page.locator('dialog h2').innerText()).toContain(`Mute: ${shownName}: `);
  expect(await admin.page.locator('dialog [name=note]').inputValue()).toBe('');
  await patch(colleague, `/v1${incidentPath}`, { note: 'Do not power it on' }).expect(200);
  await admin.fill(/^Note/, 'Parts are ordered');
  await admin.click('Mute');
  await closed();
  await admin.sees(/unassigned · muted until/);
  expect((await incident()).notes.map(({ text }) => text)).toEqual([
    LONG_URL,
    'Do not power it on',
    'Parts are ordered',
  ]);
  await admin.page.locator('.entries').getByText('Note by night shift: Do not power it on').waitFor();
  expect(await admin.inspect('fleet-incident')).toEqual([]);
  await admin.page.setViewportSize(PHONE);
  const note = await admin.page.locator('.note', { hasText: 'Do not power it on' }).boundingBox();
  expect(note?.y).toBeLessThan(PHONE.height);
  await admin.open('/');
  expect(await admin.inspect('fleet-now')).toEqual([]);
});

it('refuses a ticket that would replace a colleague’s, and takes the incident with a key', async () => {
  await admin.open(incidentPath);
  await admin.click('Ticket');
  await patch(colleague, `/v1${incidentPath}`, { ticket: { system: 'psa', id: 'T-1' } }).expect(200);
  await admin.fill(/^Ticket/, 'T-2');
  await admin.click('Save');
  await admin.sees('Somebody changed this a moment ago.');
  await admin.click('Close');
  await admin.sees(/T-1, muted/);
  await admin.click('Ticket');
  await admin.fill('Ticket system', 'Auto Task');
  await admin.click('Save');
  await closed();
  expect((await incident()).ticket).toEqual({ system: 'autotask', id: 'T-1' });
  await admin.page.locator('.take[aria-disabled=false]').waitFor();
  await admin.page.keyboard.press('t');
  await admin.sees('taken by first admin token');
  await admin.open('/audit');
  await admin.sees('Incident taken');
  expect(await admin.page.locator('tbody').innerText()).not.toContain('off → on');
});

it('finds a cluster by what the list shows', async () => {
  const totalFor = async (filter: string) => (await app.admin.get('/v1/clusters').query({ filter })).body.total;
  for (const filter of [shownName, shownName.replace(' / ', '/'), 'at risk', 'error', `${shownName} -critical`])
    expect(await totalFor(filter), filter).toBe(1);
  for (const filter of ['critical', '-error', 'no vote yet']) expect(await totalFor(filter), filter).toBe(0);
  for (const name of [shownName, shownName.replace(' / ', '/')]) {
    await admin.page.goto(`/go/${name}`);
    await admin.page.waitForURL(`**${clusterPage}`);
  }
  const german = await Visitor.of(browser, app.url, { locale: 'de-DE' });
  await german.signIn(ADMIN_TOKEN, '/go/Fehler');
  await german.page.getByRole('row', { name: shownName }).waitFor();
  expect([...admin.faults, ...german.faults]).toEqual([]);
});

it('no longer calls an incident muted once it is resolved', async () => {
  app.power(true);
  for (const minutes of [0.1, 0.5, 5, 10, 15]) await app.pass(minutes);
  expect(await incident()).toMatchObject({ state: 'resolved', mutedUntil: expect.any(String) });
  await admin.open('/incidents');
  const row = admin.page.getByRole('row', { name: /taken by first admin token.*resolved/ });
  expect(await row.innerText()).not.toContain('muted until');
});
