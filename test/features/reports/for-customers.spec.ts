/** @module-tag thorough */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { ConformanceStore } from '../../../src/conformance/conformance.store.ts';
import { keepChecks } from '../../../src/conformance/rules/judge.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { DAY_MS, HOUR_MS, instant, iso, plus } from '../../../src/kernel/time.ts';
import { anyError } from '../../unit/any-finding.ts';
import { startMailServer, type MailServer } from '../../unit/platform/mail/mail-server.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { putState, putTransition } from '../vote-rows.ts';
import { readJson } from './reports-app.ts';

const ONBOARDED = instant(Date.parse('2026-11-20T10:00:00Z'));
const NOVEMBER = { from: '2026-11-01T00:00:00.000Z', to: '2026-11-22T10:00:00.000Z' };
const FRESH = { freshUntil: plus(ONBOARDED, 99 * DAY_MS) };

onEachDatabasePreferringPostgres('what customers get to see', (start) => {
  let app: AlertsApp;
  let mail: MailServer;
  /** A second customer, with three clusters that have a problem each. */
  const mill = { customerId: '', offline: '', guest: '', bare: '' };

  beforeAll(async () => {
    mail = await startMailServer();
    const smtp = { host: '127.0.0.1', port: mail.port, isTls: false, login: null, from: 'umpire@msp.example' };
    app = await startAlertsApp(start, { config: { smtp, publicUrl: 'https://umpire.example' } });
    await putTransition(app, app, ONBOARDED, 'ok');
    await putState(app, app, 'ok', FRESH);
    const customerId = (mill.customerId = await app.customer('Mill <script> & Sons'));
    for (const name of ['offline', 'guest', 'bare'] as const) {
      const id = (mill[name] = await app.cluster(name));
      const change = { customerId, state: name === 'bare' ? 'registered' : 'onboarded' } as const;
      await app.database.write((tx) => tx.manager.update(Cluster, { id }, change));
    }
    const findings = [anyError('one_failure_from_loss', 'offline', ''), anyError('node_offline', '10.0.0.2', '')];
    await putState(app, { customerId, clusterId: mill.offline }, 'at-risk', {
      findings,
      lossesWithArbiter: 0,
      ...FRESH,
    });
    await putState(app, { customerId, clusterId: mill.guest }, 'ok', FRESH);
    const check = { code: 'arbiter_apart', title: '', result: 'failed', subject: 'n', evidence: {}, mend: '' } as const;
    const result = {
      subjectId: mill.guest,
      kind: 'cluster',
      customerId,
      arbiterId: app.arbiterId,
      state: 'not-conformant',
      failed: 1,
      unseen: 0,
      due: 0,
    } as const;
    const times = { checkedAt: ONBOARDED, nextAt: FRESH.freshUntil, evaluateAt: null };
    const { kept: checks } = keepChecks(ONBOARDED, [{ ...check, action: null }], []);
    await app.database.write((tx) => new ConformanceStore().keep(tx, { ...result, ...times, checks }));
  });
  afterAll(async () => {
    await app.close();
    await mail.close();
    vi.restoreAllMocks();
  });

  describe('a new customer’s first month', () => {
    const read = (more: object) =>
      readJson(app.admin, { kind: 'availability', customerId: app.customerId, ...NOVEMBER, ...more });

    it('is measured from the first check on, and says so', async () => {
      const { summary, tables } = await read({});
      const measured = {
        presentShare: 1,
        presentSeconds: 2 * 86_400,
        unknownSeconds: 0,
        measuredSince: iso(ONBOARDED),
      };
      expect([summary, tables['clusters']]).toMatchObject([measured, [measured]]);
    });

    it('has no availability, instead of 0 %, before that', async () => {
      expect((await read({ to: iso(plus(ONBOARDED, -HOUR_MS)) })).summary).toMatchObject({
        clusters: 0,
        presentShare: null,
      });
    });
  });

  describe('who would not survive the next failure', () => {
    it('is listed with the cheapest fix, page by page', async () => {
      const first = (await app.admin.get('/v1/fleet/exposure?limit=2').expect(200)).body;
      const second = (await app.admin.get('/v1/fleet/exposure').query({ cursor: first.nextCursor }).expect(200)).body;
      expect([...first.items, ...second.items]).toMatchObject([
        {
          clusterName: 'offline',
          customerName: 'Mill <script> & Sons',
          exposure: 'exposed',
          advice: 'Bring 10.0.0.2 back.',
        },
        { clusterName: 'guest', exposure: 'exposed', fix: 'move-arbiter' },
        { clusterName: 'bare', exposure: 'unprotected', fix: 'onboard', since: null },
      ]);
      expect(second).toMatchObject({
        nextCursor: null,
        counts: { stopped: 0, exposed: 2, unknown: 0, unprotected: 1 },
      });
    });

    it('is a report too, and is hidden from other customers', async () => {
      const { tables } = await readJson(app.admin, { kind: 'exposure', language: 'de', ...NOVEMBER });
      expect(tables['clusters']?.[0]).toMatchObject({
        cluster: 'offline',
        arbiter: 'north',
        advice: '10.0.0.2 wieder in Betrieb nehmen.',
      });
      const { agent } = await app.tokenFor({ scopes: ['read'], customerId: app.customerId });
      for (const query of [{}, { customerId: mill.customerId }])
        expect((await agent.get('/v1/fleet/exposure').query(query).expect(200)).body.items).toEqual([]);
    });
  });

  describe('a status page', () => {
    const path = (customerId: string) => `/v1/customers/${customerId}/status-page`;
    const share = async (customerId: string): Promise<string[]> => {
      const { pageUrl, badgeUrl } = (await app.admin.post(path(customerId)).expect(201)).body;
      return [pageUrl, badgeUrl].map((url: string) => url.replace('https://umpire.example', app.url));
    };
    const textAt = async (url = ''): Promise<string> => (await fetch(url, { headers: { accept: 'text/html' } })).text();

    it('shows one customer’s clusters as text to anyone with the link, in a frame too', async () => {
      const [page = '', badge] = await share(mill.customerId);
      const html = await textAt(page);
      expect(html).toMatch(/Mill &#60;script&#62; &#38; Sons.*needs attention.*offline.*at risk.*guest.*protected/s);
      expect(html).not.toMatch(/duo|Bakery|north|10\.0\.0\.2/);
      expect(await textAt(`${badge}&language=de`)).toContain('>gefährdet<');
      const { headers } = await fetch(page);
      expect([headers.get('x-frame-options'), headers.get('cache-control')]).toEqual([null, 'no-store']);
      expect(app.logged() + JSON.stringify((await app.admin.get('/v1/audit/events')).body)).not.toContain(
        page.split('=')[1],
      );
    });

    it('is not green without recent reports', async () => {
      const [, badge] = await share(app.customerId);
      expect(await textAt(badge)).toContain('>protected<');
      await putState(app, app, 'ok', { freshUntil: plus(app.clock.now(), -HOUR_MS) });
      expect(await textAt(badge)).toContain('>unknown<');
      await putState(app, app, 'ok', FRESH);
    });

    it('ends when it is replaced or withdrawn', async () => {
      const [old = ''] = await share(app.customerId);
      const [current = ''] = await share(app.customerId);
      const statuses = () =>
        Promise.all([old, current, `${app.url}/status`].map(async (url) => (await fetch(url)).status));
      expect(await statuses()).toEqual([404, 200, 404]);
      await app.admin.delete(path(app.customerId)).expect(204);
      expect(await statuses()).toEqual([404, 404, 404]);
      expect((await app.admin.get(path(app.customerId))).body).toEqual({ sharedAt: null });
    });
  });

  it('is one digest a month for each customer, in the language of its own schedule if it has one', async () => {
    const recipients = {
      'owner@bakery.example': app.customerId,
      'owner@mill.example': mill.customerId,
      'noc@msp.example': undefined,
    };
    for (const [address, customerId] of Object.entries(recipients))
      await app.admin
        .post('/v1/mail-recipients')
        .send({ address, customerId, events: ['report.ready'] })
        .expect(201);
    const monthly = {
      kind: 'summary',
      format: 'pdf',
      covers: 'month',
      cron: '0 6 1 * *',
      timeZone: 'UTC',
      deliver: ['mail'],
    };
    const schedule = (more: object) => app.admin.post('/v1/report-schedules').send({ ...monthly, ...more });
    await schedule({ forEachCustomer: true, customerId: mill.customerId }).expect(400);
    await schedule({ forEachCustomer: true }).expect(201);
    await schedule({ customerId: mill.customerId, language: 'de' }).expect(201);
    app.clock.advance(9 * DAY_MS);
    await app.tick('reports');
    // Three PDFs take seconds of processor time.
    await expect.poll(() => mail.seen.length, { timeout: 200_000 }).toBe(3);
    const mails = mail.seen.map(({ to, source }) => `${to.join()} ${source.replaceAll('=\r\n', '')}`).toSorted();
    expect(mails).toEqual([
      expect.stringMatching(/^noc@.*Mill/s),
      expect.stringMatching(
        /^owner@bakery.*ran without stopping.*Known to have run: 100%.*Measured since 20.*umpire-summary-bakery/s,
      ),
      expect.stringMatching(/^owner@mill.*w=C3=BCrden 3 Cluster/s),
    ]);
    expect(mails[1]).not.toMatch(/Mill|umpire\.example/);
  });
});
