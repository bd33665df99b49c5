/** @module-tag thorough */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, iso, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { PruneHistory } from '../../../src/votes/store/prune-history.ts';
import { onEachDatabase } from '../each-database.ts';
import { CLUSTER_NAME } from '../fake-cluster.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { putState, putTransition } from '../vote-rows.ts';
import { readJson, type JsonReport } from './reports-app.ts';

onEachDatabase('an availability report', (start) => {
  let app: JobsApp;
  let period: { from: string; to: string };
  /** A cluster that lost its vote for an hour, was at risk during maintenance, and has since been off-boarded. */
  beforeEach(async () => {
    app = await startJobsApp({ start });
    const begun = plus(app.clock.now(), -2 * DAY_MS);
    await putTransition(app, app, begun, 'ok');
    await putTransition(app, app, plus(begun, DAY_MS), 'lost');
    await putTransition(app, app, plus(begun, DAY_MS + HOUR_MS), 'ok');
    const planned = { arbiterId: app.arbiterId, from: iso(app.clock.now()), to: iso(plus(app.clock.now(), HOUR_MS)) };
    await app.admin
      .post('/v1/maintenance-windows')
      .send({ ...planned, reason: 'New disks' })
      .expect(201);
    await app.ended(await app.onboard());
    await putState(app, app, 'ok');
    await putTransition(app, app, plus(app.clock.now(), MINUTE_MS / 2), 'at-risk');
    app.clock.advance(MINUTE_MS);
    await app.ended(await app.offboard());
    app.clock.advance(MINUTE_MS);
    period = { from: iso(begun), to: iso(app.clock.now()) };
  });
  afterEach(() => app.close());

  const read = (agent = app.admin): Promise<JsonReport> => readJson(agent, { kind: 'availability', ...period });
  /** @returns when it happened */
  const removeCluster = async (): Promise<string> => {
    await app.admin.post(`/v1/clusters/${app.clusterId}/removal`).expect(200);
    return iso(app.clock.now());
  };

  it('does not change when a cluster is deleted after the period', async () => {
    const before = await read();
    const [cluster] = before.tables['clusters'] ?? [];
    expect(cluster).toMatchObject({ cluster: CLUSTER_NAME, absentSeconds: 3600, deletedAt: null });
    expect(cluster?.['maintenanceSeconds']).toBeGreaterThan(0);
    expect(before.summary['presentShare']).toBeLessThan(0.98);
    app.clock.advance(DAY_MS);
    const deletedAt = await removeCluster();
    app.clock.advance(DAY_MS);
    const { agent } = await app.tokenFor({ scopes: ['report'], customerId: app.customerId });
    for (const after of [await read(), await read(agent)]) {
      expect(after.summary).toEqual(before.summary);
      expect(after.tables['interruptions']).toMatchObject([
        { worst: 'absent' },
        { worst: 'degraded', lengthSeconds: 30 },
      ]);
      const expected: Record<string, unknown> = { ...cluster, deletedAt };
      if (after.customer) delete expected['customer'];
      expect(after.tables['clusters']).toEqual([expected]);
    }
    const another = await app.tokenFor({ scopes: ['report'], customerId: await app.customer('Another') });
    expect((await read(another.agent)).tables['clusters']).toEqual([]);
  });

  it('counts a cluster until its deletion, and only if it had a device', async () => {
    const { summary, notes } = await read();
    await removeCluster();
    app.clock.advance(DAY_MS);
    period = { ...period, to: iso(app.clock.now()) };
    const after = await read();
    expect(after.summary).toEqual(summary);
    expect(after.notes).toEqual(notes);
    period = { from: period.to, to: iso(plus(app.clock.now(), HOUR_MS)) };
    app.clock.advance(HOUR_MS);
    expect((await read()).tables).toMatchObject({ clusters: [], unaccounted: [] });
  });

  it('only lists a cluster whose history was deleted', async () => {
    const deletedAt = await removeCluster();
    app.clock.advance((app.config.transitionsDays + 1) * DAY_MS);
    await app.umpire.app.get(PruneHistory, { strict: false }).run();
    const named = { cluster: CLUSTER_NAME, deletedAt };
    const pruned = await read();
    expect(pruned.summary).toMatchObject({ clusters: 0, unaccounted: 1, presentShare: null });
    expect(pruned.tables).toMatchObject({ clusters: [], unaccounted: [{ ...named, customer: 'The customer' }] });
  });

  it('lists a cluster whose customer was erased', async () => {
    const deletedAt = await removeCluster();
    await app.admin.post(`/v1/customers/${app.customerId}/erasure`).send({ name: 'The customer' }).expect(200);
    const { tables } = await read();
    const named = { cluster: CLUSTER_NAME, customer: app.customerId, deletedAt };
    expect(tables).toMatchObject({ clusters: [], unaccounted: [named] });
  });
});
