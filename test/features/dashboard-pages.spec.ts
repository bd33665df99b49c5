/** @module-tag chromium */
/** @module-tag thorough */
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../src/inventory/clusters/cluster.entity.ts';
import { HOUR_MS, iso, plus } from '../../src/kernel/time.ts';
import { launchBrowser, PHONE, Visitor } from '../browser/browser.ts';
import { HEALTHY, startAlertsApp, type AlertsApp } from './alerts/alerts-app.ts';
import { found, nodeDown, reconnecting, silent, type Vote } from './alerts/troubled-votes.ts';
import { ADMIN_TOKEN } from './app.ts';
import { playEventfulDay, type EventfulDay } from './overview/eventful-day.ts';
import { putEvent, putInstanceState } from './vote-rows.ts';

const dark = (name: string): Vote => ({
  ...silent(name, found('cluster_absent_at_arbiter', name)),
  arbiterVote: 'none',
});

describe('the pages about a fleet', () => {
  let app: AlertsApp, browser: Browser, admin: Visitor;
  const owners = new Map<string, { clusterId: string; customerId: string }>();

  const add = async (customer: string, name: string): Promise<void> => {
    const [customerId, clusterId] = [await app.customer(customer), await app.cluster(name)];
    await app.database.write(({ manager }) => manager.update(Cluster, { id: clusterId }, { customerId }));
    owners.set(name, { clusterId, customerId });
    await vote(name, HEALTHY);
  };
  const vote = (name: string, state: Vote): Promise<void> =>
    app.vote({ ...state, customerId: owners.get(name)?.customerId }, owners.get(name)?.clusterId);
  const pass = async (...steps: number[]): Promise<void> => {
    for (const seconds of steps) await app.pass(seconds);
  };
  const loseLine = async (name: string): Promise<void> => {
    await vote(name, reconnecting(name));
    await pass(5, 5);
    await vote(name, dark(name));
    await pass(5, 30);
  };
  const texts = (selector: string): Promise<string[]> => admin.page.locator(selector).allInnerTexts();
  const load = async (path: string): Promise<void> => {
    await admin.page.goto(path);
    await admin.settled();
  };

  beforeAll(async () => {
    [app, browser] = await Promise.all([startAlertsApp(), launchBrowser()]);
    // The page takes the time of the service from its HTTP server.
    app.clock.advance(Date.now() - 3_600_000 - app.clock.now());
    await Promise.all([app.vote(HEALTHY), app.instance({})]);
    await add('Zahnarztpraxis Dr. Müller', 'office');
    await add('ACME', 'pve');
    admin = await Visitor.of(browser, app.url);
    await admin.signIn(ADMIN_TOKEN);
  });
  afterAll(() => Promise.all([browser.close(), app.close()]));

  it('say what stayed silent, and what Umpire itself lacks', async () => {
    await loseLine('office');
    await vote('office', HEALTHY);
    await pass(2, 600, 600);
    await load('/');
    await admin.heading('The votes are ok, but something else needs attention');
    await putInstanceState(app, app, 'ok');
    await admin.heading('Every cluster with the vote would keep its quorum after a failure');
    await admin.sees('1 incident ended before a message was due.');
    await admin.page.getByRole('row', { name: /^Zahnarztpraxis Dr. Müller.*no message was sent/ }).waitFor();
    await admin.sees('Umpire makes no regular backups.');
    await admin.sees('Nobody would notice if Umpire stopped.');
    expect(await admin.inspect('now-healthy')).toEqual([]);
  });

  it('do not count an announced reboot as needing attention', async () => {
    const now = app.clock.now();
    await app.announce({ from: now, to: plus(now, HOUR_MS), createdAt: now });
    await Promise.all([app.vote(nodeDown('duo')), putInstanceState(app, app, 'ok')]);
    await load('/');
    await admin.heading('Nothing needs attention');
    await admin.sees('1 cluster is in announced maintenance.');
    await admin.page.getByRole('heading', { name: 'In maintenance' }).waitFor();
    expect(await admin.page.locator('main').innerText()).not.toContain('without an incident');
    expect(await admin.page.locator('.needs .advice').count()).toBe(0);
    await admin.sees('Now and in the next 7 days');
    await Promise.all([app.vote(HEALTHY), app.announce()]);
  });

  it('count the clusters in maintenance as the list does', async () => {
    const now = app.clock.now();
    await app.announce({ from: now, to: plus(now, HOUR_MS), createdAt: now });
    const window = { arbiterId: app.arbiterId, from: iso(now), to: iso(plus(now, HOUR_MS)), reason: 'Reboot' };
    const { id } = (await app.admin.post('/v1/maintenance-windows').send(window).expect(201)).body;
    await Promise.all([app.vote(nodeDown('duo')), putInstanceState(app, app, 'ok')]);
    const { total } = (await app.admin.get('/v1/clusters?state=in-maintenance').expect(200)).body;
    expect(total).toBeGreaterThan(1);
    await load('/');
    await admin.sees(`${total} clusters are in announced maintenance.`);
    await app.admin.delete(`/v1/maintenance-windows/${id}`).set('If-Match', '*').expect(204);
    await Promise.all([app.vote(HEALTHY), app.announce()]);
  });

  it('begin each headline and row with the customer, also on a phone', async () => {
    await vote('pve', nodeDown('pve'));
    await loseLine('office');
    await admin.page.setViewportSize(PHONE);
    await load('/');
    await admin.sees('no message yet');
    expect((await texts('.incident h2')).toSorted()).toEqual([
      expect.stringMatching(/^ACME \/ pve: /),
      expect.stringMatching(/^Zahnarztpraxis Dr. Müller \/ office: /),
    ]);
    await admin.page.getByRole('row', { name: /^ACME \/ pve error/ }).waitFor();
    await admin.open(`/clusters/${owners.get('pve')?.clusterId}`);
    await admin.heading(/^ACME \/ pve error: /);
    expect(await admin.page.locator('main').innerText()).not.toContain('at risk');
    await admin.open('/');
    await admin.page.locator('.incident h2 a', { hasText: 'ACME' }).click();
    await admin.sees('Timeline');
    await admin.heading(/^ACME \/ pve error: /);
    await expect.poll(() => admin.page.title()).toMatch(/^ACME · pve · /);
    expect(await admin.inspect('incident')).toEqual([]);
    for (const list of ['incidents', 'clusters']) {
      await admin.page.setViewportSize(PHONE);
      await admin.open(`/${list}`);
      const rows = await texts('tbody tr');
      expect(rows.map((row) => /^(ACME|Bakery|Zahnarztpraxis)/.test(row.trim()))).toEqual([true, true, true]);
      expect(await admin.inspect(list)).toEqual([]);
    }
  });

  it('give every kind of trouble in a larger fleet its own shape', async () => {
    for (let number = 0; number < 12; number += 1) await add(`Shop ${number}`, `shop${number}`);
    await vote('shop3', silent('shop3'));
    await load('/');
    await admin.page.locator('figure .shape').first().waitFor();
    const shapes = await admin.page.locator('figure .shape').evaluateAll((all) => all.map((one) => one.innerHTML));
    expect(new Set(shapes).size).toBe(3);
    expect(await admin.page.locator('figure title').allTextContents()).toEqual([
      'Zahnarztpraxis Dr. Müller / office: critical',
      'ACME / pve: error',
      'Shop 3 / shop3: unknown',
    ]);
    expect([...(await admin.inspect('now-trouble')), ...admin.faults]).toEqual([]);
  });
});

describe('the pages about the past', () => {
  let app: EventfulDay, browser: Browser, admin: Visitor;
  beforeAll(async () => {
    [app, browser] = await Promise.all([playEventfulDay(), launchBrowser()]);
    admin = await Visitor.of(browser, app.url);
    await admin.signIn(ADMIN_TOKEN);
  });
  afterAll(() => Promise.all([browser.close(), app.close()]));

  const history = () => admin.page.locator('section', { has: admin.page.locator('.lanes') });
  const period = (): Promise<string> => history().locator('[aria-current]').innerText();
  const marksIn = (lane: string, tone: string): Promise<number> =>
    history().locator(`span:text-is("${lane}") + .lane .${tone}`).count();

  it('open a history on the shortest period that shows its latest event', async () => {
    await admin.open(`/clusters/${app.mill.clusterId}`);
    expect(await period()).toBe('6 hours');
    await admin.open(`/clusters/${app.clusterId}`);
    await admin.sees('The cluster lost quorum.');
    expect([await period(), await marksIn('Quorum', 'lost'), await marksIn('duo-2.example', 'risk')]).toEqual([
      '1 hour',
      1,
      0,
    ]);
  });

  it('draw and list each event once, with the number of interruptions of the API', async () => {
    await admin.click('6 hours');
    await admin.sees('duo-2.example crashed');
    expect(await history().locator('tbody tr').allInnerTexts()).toEqual([
      expect.stringMatching(/^The cluster lost quorum\.\s.* journals · no message was sent\s+1 min 8 sec/),
      expect.stringMatching(/^The arbiter’s vote was missing\. The arbiter north .*\s.* a message was sent\s+5 mins?$/),
      expect.stringMatching(
        /^duo-2.example crashed.* kept the cluster running\.\s.*\s+3 mins? 24 secs? to 3 mins? 32 sec/,
      ),
    ]);
    const lanes = [
      ['Arbiter’s vote', 'risk'],
      ['duo-1.example', 'risk'],
      ['duo-2.example', 'risk'],
    ] as const;
    expect(await Promise.all(lanes.map(([lane, tone]) => marksIn(lane, tone)))).toEqual([1, 0, 1]);
    const from = new Date(Date.now() - 6 * HOUR_MS).toISOString();
    const { body } = await app.admin
      .get(`/v1/clusters/${app.clusterId}/availability`)
      .query({ from, to: new Date().toISOString() });
    await admin.sees(`Interruptions: ${body.incidentCount}.`);
    expect(await admin.inspect('history')).toEqual([]);
  });

  it('lead from an event to the timeline of its incident, in each language', async () => {
    await admin.click(/^duo-2.example crashed/);
    await admin.heading('resolved');
    for (const text of [
      'Message to NOC chat: delivered.',
      'first admin token took the incident.',
      'anna started the job “Verify the vote”.',
    ])
      await admin.sees(text);
    await admin.sees(`umpire history ${app.crashId}`);
    expect(await admin.inspect('timeline')).toEqual([]);
    for (const [locale, text] of [
      ['de-DE', 'Nachricht an NOC chat: zugestellt.'],
      ['fr-FR', 'La voix de l’arbitre est revenue.'],
    ] as const) {
      const visitor = await Visitor.of(browser, app.url, { locale });
      await visitor.signIn(ADMIN_TOKEN, `/incidents/${app.arbiterOutageId}`);
      await visitor.sees(text);
      expect([...(await visitor.inspect(`timeline-${locale}`)), ...visitor.faults]).toEqual([]);
    }
  });

  it('still show a loss of quorum behind more events than one request returns', async () => {
    const at = (seconds: number) => plus(app.clock.now(), -1_000 * seconds);
    await putEvent(app, app.mill, { kind: 'no_quorum', from: at(1_500), to: at(1_400) });
    for (let number = 1; number <= 510; number += 1)
      await putEvent(app, app.mill, { from: at(2 * number), to: at(2 * number - 1) });
    await admin.open(`/clusters/${app.mill.clusterId}`);
    await expect.poll(() => marksIn('Quorum', 'lost')).toBe(1);
    expect(admin.faults).toEqual([]);
  });
});
