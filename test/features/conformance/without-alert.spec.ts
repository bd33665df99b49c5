import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { Conformance, FleetSummary } from '../../../client/umpire.ts';
import { ConformanceRow } from '../../../src/conformance/conformance.entity.ts';
import { HOUR_MS } from '../../../src/kernel/time.ts';
import { User } from '../../cli/user.ts';
import { output } from '../../unit/conformance/rules/seen.ts';
import { handsOn } from '../alerts/alerts-app.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { created } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { addressOf } from '../fake-cluster.ts';
import { startConformanceApp, type ConformanceApp } from './conformance-app.ts';

const OTHER_FILES = `files ${'c'.repeat(64)}\nalone\nsupervisor\n`;

let app: ConformanceApp;
let alerts: ReturnType<typeof handsOn>;

/** @param support what the first node prints; null for the files that it has */
const printSupport = (support: string | null): void => {
  const { support: _, ...rest } = app.hosts.printed.get(addressOf(1)) ?? {};
  app.hosts.printed.set(addressOf(1), support === null ? rest : { ...rest, support: output(support) });
};
const check = async () => {
  const { checks } = (await app.checkNow('clusters')) as unknown as Conformance;
  await alerts.pass(11);
  const { supportFiles } = (await app.admin.get('/v1/fleet/summary').expect(200)).body as FleetSummary;
  const { items } = (await app.admin.get('/v1/alerts?state=open&rule=not_conformant').expect(200)).body;
  const failed = checks.filter(({ result }) => result === 'failed');
  return {
    alerts: items.length as number,
    due: supportFiles?.due,
    checksAreDue: [...new Set(failed.map(({ due }) => due))],
  };
};
const forgetChecks = () => app.database.write((tx) => tx.manager.delete(ConformanceRow, { subjectId: app.clusterId }));

const DUE = { alerts: 0, due: 1, checksAreDue: [true] };
const BROKEN = { alerts: 1, due: 0, checksAreDue: [false] };
const FINE = { alerts: 0, due: 0, checksAreDue: [] };

onEachDatabase('conformance after an upgrade of Umpire', (start) => {
  beforeAll(async () => {
    app = await startConformanceApp(start);
    alerts = handsOn(app, { ...app, instanceId: '' });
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

  it('shows those of an older version as due, but alerts if their service stops', async () => {
    await forgetChecks();
    printSupport(OTHER_FILES);
    expect(await check()).toEqual(DUE);
    printSupport(OTHER_FILES.replace('supervisor\n', ''));
    expect(await check()).toMatchObject({ alerts: 1, due: 1 });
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
