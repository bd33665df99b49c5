/** @module-tag chromium */
/** @module-tag thorough */
import type { Browser, BrowserContextOptions } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, iso, plus } from '../../../src/kernel/time.ts';
import { launchBrowser, PHONE, Visitor } from '../../browser/browser.ts';
import { everyPage } from '../../browser/every-page.ts';
import { PressEverything, type Role } from '../../browser/press-everything.ts';
import { startMailServer, type MailServer } from '../../unit/platform/mail/mail-server.ts';
import { GENEROUS } from '../app.ts';
import { created } from '../changes/jobs-app.ts';
import { CLUSTERS } from '../pictures/customers.ts';
import { Installation } from '../pictures/installation.ts';
import { crash } from '../pictures/month.ts';
import { ask, ended } from '../reports/reports-app.ts';

const LONG = { timeout: 1_200_000 };
const PLANS = ['verify', 'reconcile', 'rotate', 'revoke', 'offboard', 'install-agent'];

describe('every page and form of the dashboard', () => {
  let umpire: Installation, browser: Browser, mail: MailServer, pages: Record<string, string>, customerId: string;

  const visit = async (role: Role, options: BrowserContextOptions = {}) => {
    const visitor = await Visitor.of(browser, umpire.app.url, options);
    const { token } = await umpire.app.tokenFor(role);
    await visitor.signIn(token);
    return { visitor, token, [Symbol.asyncDispose]: () => visitor.page.context().close() };
  };

  /** @returns the changes that its buttons have asked for */
  const sweepAs = async (
    role: Role,
    options: BrowserContextOptions = {},
    leftOut: readonly string[] = [],
  ): Promise<Set<string>> => {
    await using guest = await visit(role, options);
    const sweep = await PressEverything.as(guest.visitor, role);
    for (const [name, path] of Object.entries(pages)) if (!leftOut.includes(name)) await sweep.onPage(name, path);
    expect([...sweep.found, ...guest.visitor.faults]).toEqual([]);
    return new Set(sweep.asked);
  };

  beforeAll(async () => {
    mail = await startMailServer();
    const smtp = { host: '127.0.0.1', port: mail.port, isTls: false, login: null, from: 'umpire@msp.example' };
    const config = { smtp, access: { ...GENEROUS, metricsAllow: [] } };
    [umpire, browser] = await Promise.all([Installation.start(Date.now() - HOUR_MS, config), launchBrowser()]);
    const { admin, clock } = umpire.app;
    const [bakery, dental] = [await umpire.onboard(CLUSTERS.bakery), await umpire.onboard(CLUSTERS.dental)];
    const { clusterId: waitingId } = await umpire.register(CLUSTERS.vet);
    const incidentId = await crash(umpire, dental, dental.site.nodes[1]);
    ({ customerId } = bakery);
    const { clusterId } = bakery;
    const [from, to] = [DAY_MS, 2 * DAY_MS].map((ms) => iso(plus(clock.now(), ms)));
    await created(admin, '/v1/maintenance-windows', { clusterId, from, to, reason: 'New disks' });
    await created(admin, '/v1/mail-recipients', { address: 'it@bakery.example', customerId });
    const monthly = { kind: 'summary', format: 'pdf', covers: 'month', cron: '0 6 1 * *', timeZone: 'UTC' };
    await created(admin, '/v1/report-schedules', { ...monthly, customerId });
    await ended(
      admin,
      await ask(admin, {
        kind: 'summary',
        format: 'pdf',
        from: iso(plus(clock.now(), -DAY_MS)),
        to: iso(clock.now()),
        customerId,
      }),
    );
    await umpire.passUntil(Date.now());
    const { body: cluster } = await admin.get(`/v1/clusters/${clusterId}`).expect(200);
    const { body: jobs } = await admin.get(`/v1/jobs?clusterId=${clusterId}`).expect(200);
    pages = {
      ...everyPage(cluster),
      'cluster-in-trouble': `/clusters/${dental.clusterId}`,
      'cluster-without-vote': `/clusters/${waitingId}`,
      incident: `/incidents/${incidentId}`,
      job: `/jobs/${jobs.items[0].id}`,
      approvals: '/approvals',
      onboard: '/onboard',
      invite: '/invite',
      'new-arbiter': '/arbiters/new',
      ...Object.fromEntries(PLANS.map((kind) => [`plan-${kind}`, `/clusters/${clusterId}/plan/${kind}`])),
    };
  }, LONG.timeout);
  afterAll(() => Promise.all([browser.close(), mail.close(), umpire[Symbol.asyncDispose]()]));

  it('acts once on a double press, shows a refusal, and fits on a phone in German', LONG, async () => {
    const asked = await sweepAs({ scopes: ['admin'] }, { locale: 'de-DE', viewport: PHONE });
    expect(asked.size).toBeGreaterThan(25);
  });

  it('offers an operator only what an operator may do', LONG, async () => {
    expect((await sweepAs({ scopes: ['read', 'operate'] })).size).toBeGreaterThan(5);
  });

  it('offers a reader no change', LONG, async () => {
    expect(await sweepAs({ scopes: ['read'] })).toEqual(new Set());
  });

  it('offers a customer’s admin only what it may do', LONG, async () => {
    const ofOthers = ['arbiter', 'incident', 'cluster-in-trouble', 'cluster-without-vote'];
    expect((await sweepAs({ scopes: ['admin'], customerId }, {}, ofOthers)).size).toBeGreaterThan(5);
  });

  it('leaves nothing of itself when the session ends', LONG, async () => {
    await using guest = await visit({ scopes: ['admin'] });
    const { visitor, token } = guest;
    const { page } = visitor;
    for (const [name, path] of Object.entries(pages)) {
      await visitor.open(path);
      await page.context().clearCookies();
      await umpire.app.customer(`A change on ${name}`);
      await page.locator('[name=token]').waitFor();
      expect(await page.locator('body').innerText(), name).not.toMatch(/Hansen|Riverside|votes\.msp/);
      expect(new URL(page.url()).pathname).toBe(path);
      await visitor.signIn(token);
    }
  });
});
