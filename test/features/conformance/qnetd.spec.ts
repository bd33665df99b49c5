import { beforeAll, expect, it } from 'vitest';
import { ArbitersStore } from '../../../src/inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../../src/inventory/clusters/clusters.store.ts';
import { iso, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import type { Agent } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { readJson } from '../reports/reports-app.ts';
import { startConformanceApp, type ShownConformance } from './conformance-app.ts';

onEachDatabase('the qnetd that serves a cluster', (start) => {
  let customer: Agent;
  const app = forAllTests(() => startConformanceApp(start));
  beforeAll(async () => {
    customer = (await app.tokenFor({ scopes: ['read', 'report'], customerId: app.customerId })).agent;
    await app.checkNow('clusters');
    await app.checkNow('arbiters');
  });

  const ofQnetd = ({ qnetd, checks }: ShownConformance) => checks.filter(({ subject }) => subject === qnetd?.name);
  const report = () => {
    app.clock.advance(1_000);
    const now = app.clock.now();
    return readJson(customer, { kind: 'conformance', from: iso(plus(now, -MINUTE_MS)), to: iso(now) });
  };

  it('is shown with only the checks of its process if it is shared', async () => {
    const shown = await app.shown('clusters', customer);
    expect(shown).toMatchObject({ state: 'conformant', qnetd: { name: 'north:5403', shared: true } });
    expect(ofQnetd(shown).map(({ code }) => code)).not.toContain('port_open_to_nodes_only');
    expect(ofQnetd(shown)).toContainEqual(expect.objectContaining({ code: 'tls_demanded', result: 'met' }));
  });

  it('is shown with every check if it is the customer’s own, but only the MSP sees the fixes', async () => {
    const own = await takeOwnForPrepared(app, app.arbiterId, app.customerId);
    const moved = { id: app.clusterId, arbiterId: app.arbiterId, instanceId: own.id, updatedAt: app.clock.now() };
    await app.database.write((tx) => app.umpire.app.get(ClustersStore, { strict: false }).moveTo(tx, moved));
    const arbiters = app.umpire.app.get(ArbitersStore, { strict: false });
    await app.database.write((tx) => arbiters.updateInstance(tx, { ...own, state: 'prepared', firewalled: true }));
    // This one has not been checked yet.
    expect(await app.shown('clusters', customer)).toMatchObject({ state: 'unknown', qnetd: { checkedAt: null } });
    await app.checkNow('arbiters');

    const ours = await app.shown('clusters');
    const theirs = await app.shown('clusters', customer);
    expect(theirs).toMatchObject({ state: 'not-conformant', qnetd: { name: `north:${own.port}`, shared: false } });
    expect(ofQnetd(theirs)).toHaveLength(14);
    const port = { code: 'port_open_to_nodes_only', result: 'failed' };
    expect(ofQnetd(ours)).toContainEqual(
      expect.objectContaining({
        ...port,
        mend: expect.stringMatching(/^Run "umpire firewall /),
        action: expect.objectContaining({ command: expect.stringMatching(/^umpire firewall /) }),
      }),
    );
    expect(ofQnetd(theirs)).toContainEqual(expect.objectContaining({ ...port, mend: null }));
  });

  it('appears once in the customer’s report, however many clusters it serves', async () => {
    const { tables } = await report();
    expect(tables['subjects']).toMatchObject([
      { kind: 'arbiter', about: expect.stringMatching(/^north:54\d\d$/) as string, state: 'not-conformant' },
      { kind: 'cluster' },
    ]);
    expect(tables['checks']).toContainEqual(expect.objectContaining({ check: 'tls_demanded', result: 'met' }));
    expect(tables['notMet']).toContainEqual(expect.objectContaining({ check: 'port_open_to_nodes_only', mend: null }));
  });
});
