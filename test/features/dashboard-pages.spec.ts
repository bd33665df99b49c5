/** @module-tag chromium */
/** @module-tag thorough */
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../src/inventory/clusters/cluster.entity.ts';
import { launchBrowser, PHONE, Visitor } from '../browser/browser.ts';
import { HEALTHY, startAlertsApp, type AlertsApp } from './alerts/alerts-app.ts';
import { found, nodeDown, reconnecting, silent, type Vote } from './alerts/troubled-votes.ts';
import { ADMIN_TOKEN } from './app.ts';
import { putInstanceState } from './vote-rows.ts';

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
    await admin.heading('Every cluster would survive its next failure');
    await admin.sees('1 incident ended before a message was due.');
    await admin.page.getByRole('row', { name: /^Zahnarztpraxis Dr. Müller.*no message was sent/ }).waitFor();
    await admin.sees('Umpire makes no regular backups.');
    await admin.sees('Nobody would notice if Umpire stopped.');
    expect(await admin.inspect('now-healthy')).toEqual([]);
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
    await admin.page.locator('.incident h2 a', { hasText: 'ACME' }).click();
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
