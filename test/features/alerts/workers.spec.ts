/** @module-tag thorough */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { Alert, PendingAlert } from '../../../src/alerts/alert.entity.ts';
import { HOUR_MS, plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { directoryForAllTests, forAllTests } from '../../runner/set-up.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { startApp } from '../app.ts';
import { ABSENT, AT_RISK, handsOn, HEALTHY, startAlertsApp, type AlertsApp } from './alerts-app.ts';

describe('a restart of the service', () => {
  it('keeps pending and open alerts', async () => {
    const first = await startAlertsApp();
    await first.vote(AT_RISK);
    await first.pass(200);
    const { clock, config } = first;
    await first.stop();
    clock.advance(60_000);
    const app = await startApp({ dataDirectory: config.dataDirectory, clock });
    const next = handsOn(app, first);
    await next.pass(38);
    expect(await next.alerts()).toEqual([]);
    await next.pass(2);
    expect(await next.alerts()).toEqual([
      expect.objectContaining({ rule: 'vote_at_risk', since: '2026-11-22T10:00:00.000Z' }),
    ]);
    await app.close();
    vi.restoreAllMocks();
  });

  it('waits for the first reports after a long downtime before it opens an alert', async () => {
    const first = await startAlertsApp();
    const { clock, config } = first;
    await first.vote({ ...HEALTHY, freshUntil: plus(clock.now(), 30 * SECOND_MS) });
    await first.pass();
    await first.stop();
    clock.advance(HOUR_MS);
    const app = await startApp({ dataDirectory: config.dataDirectory, clock });
    const next = handsOn(app, first);
    await app.tick('expire-views');
    await next.pass(118);
    const { body } = await app.admin.get(`/v1/clusters/${first.clusterId}/vote`).expect(200);
    expect(body).toMatchObject({ state: 'unknown' });
    expect(await next.alerts()).toEqual([]);
    await next.pass(2);
    expect(await next.alerts()).toEqual([expect.objectContaining({ rule: 'vote_unknown' })]);
    await app.close();
    vi.restoreAllMocks();
  });
});

const CLUSTERS = 24;

const twoWorkers = (): void => {
  let one: AlertsApp;
  let two: Pick<AlertsApp, 'notices' | 'pass'> & { stop(): Promise<void> };
  let clusters: string[];

  const folder = directoryForAllTests();
  const server = forAllTests(() => PostgresServer.start());
  beforeAll(async () => {
    const config = { databaseUrl: server.createDatabase(), kekFile: join(folder, 'kek') };
    one = await startAlertsApp(startApp, { config });
    const beside = await startApp({
      config: { ...config, dataDirectory: join(folder, 'two') },
      dataDirectory: join(folder, 'two'),
      clock: one.clock,
    });
    two = { ...beside, ...handsOn(beside, one) };
    clusters = [one.clusterId];
    while (clusters.length < CLUSTERS) clusters.push(await one.cluster(`c${clusters.length}`));
  });
  afterAll(async () => {
    await two.stop();
    await one.close();
  });

  /** Runs both workers at the same time, often enough for each to get a turn. */
  const both = async (seconds: number) => {
    await Promise.all([one.pass(seconds), two.pass(0)]);
    await Promise.all([one.pass(2), two.pass(2)]);
  };
  const all = () => one.database.read.manager.find(Alert);
  const sent = () => [...new Set([...one.notices, ...two.notices])];

  it('open, report and record each alert once', async () => {
    for (const id of clusters) await one.vote(ABSENT, id);
    await both(2);
    const keys = (await all()).map(({ dedupKey }) => dedupKey);
    expect(keys).toHaveLength(CLUSTERS);
    expect(new Set(keys).size).toBe(CLUSTERS);
    expect(sent()).toHaveLength(CLUSTERS);
    const { body } = await one.admin.get('/v1/audit/events?kind=alert.opened&limit=500').expect(200);
    expect((body as { items: object[] }).items).toHaveLength(CLUSTERS);
  });

  it('resolve each alert once and leave no pending ones', async () => {
    await both(300);
    for (const id of clusters) await one.vote(HEALTHY, id);
    await both(2);
    await both(120);
    const alerts = await all();
    expect(alerts.filter(({ state }) => state === 'open')).toEqual([]);
    expect(alerts).toHaveLength(2 * CLUSTERS);
    expect(sent()).toHaveLength(4 * CLUSTERS);
    expect(await one.database.read.manager.count(PendingAlert)).toBe(0);
  });
};

describe('two workers on one PostgreSQL', () => {
  onPostgres(twoWorkers);
});
