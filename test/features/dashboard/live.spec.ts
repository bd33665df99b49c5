/** @module-tag chromium */
/** @module-tag thorough */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { iso, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { launchBrowser, Visitor } from '../../browser/browser.ts';
import { everyPage } from '../../browser/every-page.ts';
import { expectToFollow, loopsOf, textOf, WITHIN } from '../../browser/follow-changes.ts';
import { freePort } from '../../machine/free-port.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import { handsOn, LOST } from '../alerts/alerts-app.ts';
import { ADMIN_TOKEN, startApp, TestClock } from '../app.ts';
import { startCampaignApp } from '../campaigns/campaign-app.ts';
import { created, FINGERPRINT, startOnboardedApp, type JobsApp } from '../changes/jobs-app.ts';
import { ALLOWED, registerAt } from '../delivery/receiver.ts';

let app: JobsApp, browser: Browser, watcher: Visitor, receiver: WebServer;
const directory = mkdtempSync(join(tmpdir(), 'umpire-live-'));

/** The page takes the time of the service from its HTTP server. */
const presentClock = (): TestClock => {
  const clock = new TestClock();
  clock.advance(Date.now() - clock.now());
  return clock;
};

beforeAll(async () => {
  const address = { host: '127.0.0.1', port: await freePort() };
  const tunnels = { address, key: 'first', server: { runs: 'here', ...address } } as const;
  const options = {
    clock: presentClock(),
    config: { ...ALLOWED, tunnels, backups: { directory, everyHours: 24, days: 14 } },
  };
  [app, browser] = await Promise.all([startOnboardedApp({ app: options }), launchBrowser()]);
  receiver = await startWebServer();
  watcher = await Visitor.of(browser, app.url);
  await watcher.signIn((await app.tokenFor({ scopes: ['admin'] })).token);
});
// The limit of requests refills only while the clock moves.
beforeEach(() => app.clock.advance(Math.max(0, Date.now() - app.clock.now())));
afterAll(async () => {
  await Promise.all([browser.close(), app.close(), receiver.close()]);
  rmSync(directory, { recursive: true });
});

const buttons = (name: string): Promise<number> => watcher.page.getByRole('button', { name }).count();
const patch = (path: string, body: object) => app.admin.patch(path).set('If-Match', '*').send(body).expect(200);
const post = (path: string, body: object = {}, status = 201): Promise<string> => created(app.admin, path, body, status);
const inMinutes = (minutes: number): string => iso(plus(app.clock.now(), minutes * MINUTE_MS));
const announce = (body: object): Promise<string> =>
  post('/v1/maintenance-windows', { from: inMinutes(0), to: inMinutes(30), ...body });
const end = (id: string) => app.admin.delete(`/v1/maintenance-windows/${id}`).set('If-Match', '*').expect(204);
const host = () => ({ credentialId: app.credentialId, hostKeyFingerprint: FINGERPRINT });
const register = (name: string): Promise<string> => {
  const nodes = [1, 2].map((node) => ({ address: `${name}-${node}.example`, ...host() }));
  return post('/v1/clusters', { customerId: app.customerId, arbiterId: app.arbiterId, name, kind: 'corosync', nodes });
};
const openIncident = async (): Promise<string> => {
  const hands = handsOn(app, { ...app, instanceId: '' });
  await hands.vote(LOST);
  for (const seconds of [5, 15, 60]) await hands.pass(seconds);
  return (await app.admin.get('/v1/incidents?state=open').expect(200)).body.items[0].id;
};

const CHANGES: Readonly<Record<string, readonly [change: () => Promise<unknown>, sign: RegExp]>> = {
  now: [() => announce({ customerId: app.customerId, reason: 'New UPS', from: inMinutes(20) }), /New UPS/],
  'cluster-at-risk': [() => patch(`/v1/customers/${app.customerId}`, { notes: 'Ring twice' }), /Ring twice/],
  arbiter: [() => announce({ arbiterId: app.arbiterId, reason: 'New rack', from: inMinutes(20) }), /New rack/],
  customer: [() => post(`/v1/customers/${app.customerId}/status-page`), /shared since/],
  clusters: [() => register('annex'), /annex/],
  arbiters: [() => patch(`/v1/arbiters/${app.arbiterId}`, { name: 'polar' }), /polar/],
  customers: [() => app.customer('Dairy'), /Dairy/],
  jobs: [
    () => post('/v1/jobs', { kind: 'verify', clusterId: app.clusterId }, 202).then((id) => app.ended(id)),
    /Verify the vote/,
  ],
  reports: [
    () =>
      post('/v1/report-schedules', {
        kind: 'changes',
        format: 'json',
        covers: 'day',
        cron: '7 6 * * *',
        timeZone: 'UTC',
      }),
    /Changes, daily/,
  ],
  audit: [() => app.customer('Forge'), /Forge/],
  'settings-alerts': [
    () =>
      app.admin
        .put('/v1/alert-rules/vote_absent')
        .send({ enabled: true, severity: 'error', afterSeconds: 2_220, resolveAfterSeconds: 0 })
        .expect(200),
    /37 min/,
  ],
  'settings-notifications': [() => registerAt(app, receiver, { name: 'NOC chat' }), /NOC chat/],
  'settings-maintenance': [() => announce({ clusterId: app.clusterId, reason: 'Fans', from: inMinutes(20) }), /Fans/],
  'settings-renewal': [
    () =>
      post('/v1/rotation-schedules', {
        cron: '0 3 1 1 *',
        timeZone: 'UTC',
        durationMinutes: 60,
        reason: 'New year',
      }),
    /New year/,
  ],
  'settings-ssh': [() => post('/v1/ssh-credentials', { name: 'spare-key', user: 'root', generate: true }), /spare-key/],
  'settings-access': [() => post('/v1/tokens', { name: 'night shift', scopes: ['read'] }), /night shift/],
  'settings-service': [() => post('/v1/backups', {}, 200), /Last backup: \d secs? ago/],
};
/** These have a test of their own. */
const OTHERS = ['certificates', 'incidents'];

describe('an open page shows a colleague’s change within 3 s, and rests otherwise', () => {
  const pages = () => everyPage({ ...app, id: app.clusterId });

  it('has a test for each page', () => {
    expect([...Object.keys(CHANGES), ...OTHERS].toSorted()).toEqual(Object.keys(pages()).toSorted());
  });

  it.each(Object.entries(CHANGES))('%s', (name, [change, sign]) =>
    expectToFollow(watcher, pages()[name] ?? '', change, sign),
  );

  it('certificates', async () => {
    await watcher.open('/certificates');
    const before = await watcher.page.locator('tbody').allInnerTexts();
    expect(await loopsOf(watcher)).toEqual([]);
    await app.ended(await app.rotate());
    await expect.poll(() => watcher.page.locator('tbody').allInnerTexts(), WITHIN).not.toEqual(before);
  });

  it('the tests of an arbiter', async () => {
    const test = () =>
      post('/v1/jobs', { kind: 'prove-arbiter', arbiterId: app.arbiterId }, 202).then((id) => app.ended(id));
    await expectToFollow(watcher, `/arbiters/${app.arbiterId}`, test, /of 1 passed/);
  });

  it('an invitation', async () => {
    const id = await post('/v1/onboardings', {
      customerId: app.customerId,
      arbiterId: app.arbiterId,
      invitation: { nodes: 2 },
    });
    const forget = () => app.admin.delete(`/v1/onboardings/${id}`).set('If-Match', '*').expect(204);
    await expectToFollow(watcher, `/invite?id=${id}`, forget, /It has been removed/);
  });

  it('a campaign, its job and an approval', async () => {
    const fleet = await startCampaignApp((options) => startApp({ ...options, clock: presentClock() }));
    const visitor = await Visitor.of(browser, fleet.url);
    try {
      await visitor.signIn(ADMIN_TOKEN);
      const id = await fleet.start();
      const jobs = async () => (await fleet.admin.get('/v1/jobs').expect(200)).body.items;
      await expect.poll(jobs).not.toEqual([]);
      const [{ id: jobId, clusterId }] = await jobs();
      const pause = () => fleet.admin.post(`/v1/campaigns/${id}/pause`).expect(200);
      await expectToFollow(visitor, `/campaigns/${id}`, pause, /paused/);
      await expectToFollow(visitor, `/jobs/${jobId}`, () => fleet.end(fleet.clusterIds.indexOf(clusterId)), /done/);

      await fleet.admin.post(`/v1/campaigns/${id}/abort`).expect(200);
      const [customerId] = fleet.customerIds;
      await fleet.admin.patch(`/v1/customers/${customerId}`).set('If-Match', '*').send({ requiresApproval: true });
      const { agent } = await fleet.tokenFor({ scopes: ['operate'] });
      const asked = await created(agent, '/v1/campaigns', { kind: 'rotation', reason: 'r', selector: { customerId } });
      const reject = () => fleet.admin.post(`/v1/approvals/${asked}/reject`).send({ reason: 'Not now' }).expect(200);
      await expectToFollow(visitor, `/approvals/${asked}`, reject, /rejected/);
    } finally {
      await visitor.page.context().close();
      await fleet.close();
    }
  });
});

describe('maintenance', () => {
  it('is shown while it is planned, and an open one comes and goes with its button', async () => {
    await watcher.open(`/clusters/${app.clusterId}`);
    await watcher.sees(/^Maintenance is planned from .*: Fans\./);
    expect(await buttons('Announce a reboot')).toBe(1);
    const id = await announce({ clusterId: app.clusterId, reason: 'Reboot', from: inMinutes(-5) });
    await expect
      .poll(() => textOf(watcher), WITHIN)
      .toMatch(/Maintenance until .*: Reboot\.[^]*a fault that began before/);
    expect(await buttons('Announce a reboot')).toBe(0);
    expect(await watcher.inspect('maintenance')).toEqual([]);
    await end(id);
    await expect.poll(() => buttons('Announce a reboot'), WITHIN).toBe(1);
    expect(await buttons('Silences new faults for 30 minutes')).toBe(1);

    const ofArbiter = await announce({ arbiterId: app.arbiterId, reason: 'Kernel' });
    await expect.poll(() => textOf(watcher), WITHIN).toMatch(/Arbiter \S+\s+Maintenance until .*: Kernel\./);
    expect(await watcher.inspect('arbiter-maintenance')).toEqual([]);
    await watcher.click(/^Announce a reboot/);
    await watcher.sees('A reboot can stop the cluster.');
    await watcher.open(`/arbiters/${app.arbiterId}`);
    for (const name of ['Plan a job…', 'Plan maintenance']) await watcher.click(name);
    await watcher.sees('Certificates may be renewed');
    expect(await watcher.page.getByText('The whole cluster stops').count()).toBe(0);
    await watcher.open('/audit');
    await watcher.sees(/^Kernel, .*\d:\d\d.* – .*\d:\d\d/);
    await end(ofArbiter);
  });
});

describe('the page of something that is gone', () => {
  const spare = { name: 'spare', address: '10.9.9.9', isolation: 'shared' };
  it.each([
    ['cluster', () => register('gone')],
    ['arbiter', () => post('/v1/arbiters', { ...spare, ...host(), hostKeyFingerprint: `SHA256:${'B'.repeat(42)}A` })],
    ['customer', () => app.customer('Gone')],
  ])('says that there is no such %s, and has no buttons', async (noun, create) => {
    const path = `/${noun}s/${await create()}`;
    const remove = (): Promise<unknown> =>
      noun === 'cluster'
        ? post(`/v1${path}/forget`, {}, 200)
        : app.admin.delete(`/v1${path}`).set('If-Match', '*').expect(204);
    await expectToFollow(watcher, path, remove, new RegExp(`There is no such ${noun}`));
    expect(await watcher.page.locator('main .heading').getByRole('button').count()).toBe(0);
    expect(await buttons('Plan a job')).toBe(0);
    await watcher.open(`/${noun}s/bakery`);
    await watcher.heading(`There is no such ${noun}`);
    expect(await watcher.inspect(`no-such-${noun}`)).toEqual([]);
  });
});

describe('trouble', () => {
  it('asks for nothing while a reboot is announced, but does when the window ends', async () => {
    const id = await announce({ clusterId: app.clusterId, reason: 'Kernel', from: inMinutes(-15) });
    app.clock.advance(5_000);
    app.hosts.cluster.down.add(2);
    await app.tick('look-at-nodes', 'look-at-arbiter');
    await watcher.open(`/clusters/${app.clusterId}`);
    await watcher.heading(/at risk/);
    await expect.poll(() => textOf(watcher), WITHIN).not.toContain('Do now');
    expect(await watcher.inspect('announced-reboot')).toEqual([]);
    await end(id);
    await expect.poll(() => textOf(watcher), WITHIN).toContain('Do now');
  });

  it('appears among the incidents, and so does a colleague’s note', async () => {
    let id = '';
    await expectToFollow(watcher, '/incidents', async () => (id = await openIncident()), /critical/);
    await expectToFollow(
      watcher,
      `/incidents/${id}`,
      () => patch(`/v1/incidents/${id}`, { note: 'On site' }),
      /On site/,
    );
  });
});
