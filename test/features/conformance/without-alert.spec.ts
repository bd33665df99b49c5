import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { Conformance, FleetSummary } from '../../../client/umpire.ts';
import { ConformanceRow } from '../../../src/conformance/conformance.store.ts';
import { SUPPORT_DIGEST } from '../../../src/corosync/node-support.ts';
import { Routes } from '../../../src/inventory/hosts/routes.ts';
import { HOUR_MS, iso, plus } from '../../../src/kernel/time.ts';
import { User } from '../../cli/user.ts';
import { output } from '../../unit/conformance/rules/seen.ts';
import { handsOn } from '../alerts/alerts-app.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { created } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { addressOf } from '../fake-cluster.ts';
import { readJson } from '../reports/reports-app.ts';
import { startConformanceApp, type ConformanceApp } from './conformance-app.ts';

const OTHER_DIGEST = 'c'.repeat(64);
const OTHER_FILES = `files ${OTHER_DIGEST}\nalone\nsupervisor\n`;

let app: ConformanceApp;
let alerts: ReturnType<typeof handsOn>;

/** @param support what the first node prints; null for the files that it has */
const printSupport = (support: string | null): void => {
  const { support: _, ...rest } = app.hosts.printed.get(addressOf(1)) ?? {};
  app.hosts.printed.set(addressOf(1), support === null ? rest : { ...rest, support: output(support) });
};
const check = async () => {
  const { state, checks } = (await app.checkNow('clusters')) as unknown as Conformance;
  await alerts.pass(11);
  const { supportFiles } = (await app.admin.get('/v1/fleet/summary').expect(200)).body as FleetSummary;
  const { items } = (await app.admin.get('/v1/alerts?state=open&rule=not_conformant').expect(200)).body;
  const failed = checks.filter(({ result }) => result === 'failed');
  const { text } = await app.nobody.get('/metrics').expect(200);
  const metric = (pattern: string): string | undefined =>
    new RegExp(`^umpire_conformance${pattern}`, 'm').exec(text)?.[1];
  return {
    states: [state, metric(String.raw`\{.*cluster="c1".*state="(.+)"`)],
    hasFailedInMetrics: metric(String.raw`_checks\{.*cluster="c1".*result="failed"\} (\d+)`) !== '0',
    isDueInMetrics: metric(String.raw`_checks_due\{.*cluster="c1".*\} ([1-9])`) !== undefined,
    alerts: items.length as number,
    due: supportFiles?.due,
    checksAreDue: [...new Set(failed.map(({ due }) => due))],
  };
};
const forgetChecks = () => app.database.write((tx) => tx.manager.delete(ConformanceRow, { subjectId: app.clusterId }));

const report = () => {
  const period = { from: iso(plus(app.clock.now(), -HOUR_MS)), to: iso(app.clock.now()) };
  return readJson(app.admin, { kind: 'conformance', ...period });
};

const FINE = {
  states: ['conformant', 'conformant'],
  hasFailedInMetrics: false,
  isDueInMetrics: false,
  alerts: 0,
  due: 0,
  checksAreDue: [],
};
const DUE = { ...FINE, isDueInMetrics: true, due: 1, checksAreDue: [true] };
const BROKEN = {
  ...FINE,
  states: ['not-conformant', 'not-conformant'],
  hasFailedInMetrics: true,
  alerts: 1,
  checksAreDue: [false],
};

onEachDatabase('conformance after an upgrade of Umpire', (start) => {
  beforeAll(async () => {
    app = await startConformanceApp(start);
    alerts = handsOn(app, { ...app, instanceId: '' });
    await app.checkNow('arbiters');
  });
  afterAll(async () => {
    await app.close();
    vi.restoreAllMocks();
  });

  it('shows support files that a node never had as due, and alerts nobody', async () => {
    printSupport('files none\n');
    expect([await check(), await check()]).toEqual([DUE, DUE]);
    expect(alerts.notices.filter(({ data }) => data['rule'] === 'not_conformant')).toEqual([]);
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    expect((await user.run('status')).out).toMatch(
      /support files for 1 cluster\. \[support_files_due\][^]*umpire campaign reconcile --all/,
    );
    expect(await user.run('conformance', 'c1')).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/Due: 3 checks[^]*due: /),
    });
  });

  it('shows them as due in the report, which counts no failure', async () => {
    const { summary, tables } = await report();
    expect(summary).toMatchObject({ conformant: 2, notConformant: 0, failed: 0, due: 3, deviations: 0 });
    expect(tables['subjects']).toMatchObject([{ due: 0 }, { state: 'conformant', failed: 0, due: 3 }]);
    expect(tables['notMet']?.map(({ result }) => result)).toEqual(['due', 'due', 'due']);
  });

  it('does not count them for another customer', async () => {
    const { agent: other } = await app.tokenFor({ scopes: ['read'], customerId: await app.customer('Other') });
    expect((await other.get('/v1/fleet/summary')).body.supportFiles).toEqual({ due: 0, finding: null });
  });

  it.each([
    ['removed', 'files none\n'],
    ['changed', OTHER_FILES],
  ])('alerts if they were installed, and are then %s', async (_, support) => {
    printSupport(null);
    expect(await check()).toEqual(FINE);
    printSupport(support);
    expect([await check(), await check()]).toEqual([BROKEN, BROKEN]);
  });

  it.each(['password', 'keyboard-interactive'])('alerts nobody if sshd offers %s through a tunnel', async (method) => {
    printSupport(null);
    app.hosts.methods = ['publickey', method];
    expect(await check()).toEqual(FINE);
    using _asTunnels = vi.spyOn(Routes.prototype, 'onlyHostKey').mockResolvedValue('a host key');
    expect([await check(), await check()]).toEqual([1, 2].map(() => ({ ...BROKEN, alerts: 0 })));
    app.hosts.methods = ['publickey'];
    expect(await check()).toEqual(FINE);
  });

  it('alerts if the first check finds files that no release has had', async () => {
    await forgetChecks();
    printSupport(OTHER_FILES);
    expect(await check()).toEqual(BROKEN);
    expect((await report()).summary).toMatchObject({ notConformant: 1, failed: 1, due: 0 });
  });

  it('shows those of an older version as due, but alerts if their service stops', async () => {
    printSupport(null);
    await check();
    // As that version has stored its last check.
    const rewrite = `UPDATE conformance_results SET checks = REPLACE(checks, '${SUPPORT_DIGEST}', '${OTHER_DIGEST}')`;
    await app.database.write((tx) => tx.manager.query(`${rewrite} WHERE kind = 'cluster'`));
    app.hosts.printed.set(addressOf(2), { ...app.hosts.printed.get(addressOf(2)), support: output(OTHER_FILES) });
    printSupport(OTHER_FILES);
    expect(await check()).toEqual(DUE);
    printSupport(OTHER_FILES.replace('supervisor\n', ''));
    expect(await check()).toMatchObject({ states: BROKEN.states, alerts: 1, due: 1 });
  });

  describe('during a job', () => {
    it('checks neither its cluster nor its arbiter until it has ended', async () => {
      const probes = () => app.hosts.calls.filter(({ script }) => script.startsWith('look-conformance')).length;
      const run = async (kind: string) =>
        app.ended(await created(app.admin, '/v1/jobs', { kind, clusterId: app.clusterId }, 202));
      await run('start-device');
      app.clock.advance(6 * HOUR_MS);
      const before = probes();
      let during = -1;
      app.hosts.before('install-support.sh', async () => {
        await app.turn();
        during = probes();
      });
      expect(await run('reconcile')).toMatchObject({ state: 'done' });
      expect(during).toBe(before);
      await app.turn();
      expect(probes()).toBeGreaterThan(before);
    });
  });
});
