import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, inject, it, vi } from 'vitest';
import { AuditCheckpointRow } from '../../../src/audit/audit-checkpoint.entity.ts';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { CertificateScan } from '../../../src/certificates/sighted-certificate.entity.ts';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { Leases } from '../../../src/changes/engine/hosts/leases.ts';
import { ConformanceRow } from '../../../src/conformance/conformance.store.ts';
import { ArbiterTest } from '../../../src/failover/arbiter-tests.store.ts';
import { Refusal } from '../../../src/kernel/refusal.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { CampaignMember, Rollover } from '../../../src/campaigns/campaign.entity.ts';
import { Renewal } from '../../../src/renewal/renewal.entity.ts';
import { Report } from '../../../src/reports/report.entity.ts';
import { Reading } from '../../../src/votes/store/vote.entity.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { AT_RISK, handsOn, HEALTHY, LOST, startAlertsApp } from '../alerts/alerts-app.ts';
import { ALLOWED, deliveriesOf, enqueue, registerAt } from '../delivery/receiver.ts';
import { ARBITER_DOWN, Timeline } from '../alerts/timeline.ts';
import { withoutArbiter } from '../alerts/troubled-votes.ts';
import { startApp, type TestApp, type TestOptions } from '../app.ts';
import { created, eventually, startJobsApp } from '../changes/jobs-app.ts';
import { closeVotePorts } from '../failover/closed-ports.ts';
import { MIGRATED } from '../prepared-databases.ts';
import { startRolloverApp } from '../campaigns/rollover-app.ts';
import { corrected, WrongClock } from './wrong-clock.ts';
import type { Table } from '../../../src/platform/database/table.ts';

let clock: WrongClock;
let app: TestApp;
let web: WebServer;
let backups: string;

beforeEach(async () => {
  clock = new WrongClock();
  closeVotePorts();
  web = await startWebServer();
  backups = mkdtempSync(join(tmpdir(), 'umpire-backups-'));
});
afterEach(async () => {
  await app.close();
  await web.close();
  vi.restoreAllMocks();
  rmSync(backups, { recursive: true });
});

const part = <T>(type: new (...args: never[]) => T): T => app.umpire.app.get(type, { strict: false });
const rows = <T extends object>(entity: Table<T>): Promise<T[]> => app.database.read.manager.find(entity);

/** One round of each loop whose work is due at a stored time. */
const runTimers = async (): Promise<void> => {
  await app.tick('correct-times', 'sweep-jobs', 'look-at-nodes', 'look-at-arbiter', 'expire-views', 'watch-renewals');
  await app.tick('test-arbiters', 'check-conformance', 'scan-certificates', 'store-checkpoints');
  await app.tick('make-backups', 'reports', 'deliver-notices');
};

/** Runs the timers until all of these are true. A failure names those that are not. */
const until = (facts: () => Promise<Record<string, boolean>>): Promise<unknown> =>
  eventually<Record<string, boolean>>(
    async () => {
      await runTimers();
      return facts();
    },
    (found) => Object.values(found).every(Boolean),
  );

const setBack = async (isRestarted: boolean): Promise<void> => {
  const { config, ssh } = app;
  if (isRestarted) await app.stop();
  clock.aheadMs = 0;
  if (isRestarted) app = await startApp({ dataDirectory: config.dataDirectory, config, clock, login: ssh.answer });
  await corrected(app);
};

/** The hosts keep the true time. */
const startWithTrueHosts = async (options: TestOptions): Promise<TestApp> => ({
  ...(await startApp({ ...options, clock })),
  clock: clock.truth,
});

const everythingIsOnTime = async (aheadMs: number, isRestarted: boolean, databaseUrl: string | null): Promise<void> => {
  const config = {
    ...ALLOWED,
    databaseUrl,
    arbiterTestsCron: '17 3 * * *',
    backups: { directory: backups, everyHours: 1, days: 365 },
  };
  const fleet = await startJobsApp({ start: startWithTrueHosts, app: { config } });
  app = fleet;
  expect(await fleet.ended(await fleet.onboard())).toMatchObject({ state: 'done' });
  const renewal = async () => (await app.admin.get(`/v1/renewals/${fleet.clusterId}`)).body;
  const jobs = async (kind: string) => (await rows(Job)).filter((job) => job.kind === kind);
  const hook = await registerAt(app, web, { events: ['alert.updated'] });
  const ours = async () => (await deliveriesOf(app, `/v1/webhooks/${hook.id}`)).find(({ sequence }) => sequence === 1);
  const nightly = { kind: 'certificates', format: 'json', covers: 'month', cron: '0 3 * * *', timeZone: 'UTC' };
  await created(app.admin, '/v1/report-schedules', nightly);
  web.answer = (response) => void response.writeHead(503).end();

  // It is 02:00 on a day when the certificates are due for renewal, and the clock jumps.
  clock.advance(250 * DAY_MS + 16 * HOUR_MS);
  clock.aheadMs = aheadMs;
  await enqueue(app, { event: 'alert.updated' });
  const isAhead = (at: number | null): boolean => at !== null && at > clock.truth.now() + HOUR_MS;
  await until(async () => ({
    renewal: (await renewal()).waitsFor === 'back_off',
    proof: (await rows(ArbiterTest)).some(({ at }) => isAhead(at)),
    conformance: (await rows(ConformanceRow)).some(({ checkedAt }) => isAhead(checkedAt)),
    scan: (await rows(CertificateScan)).some(({ scannedAt }) => isAhead(scannedAt)),
    delivery: (await ours())?.log.length === 1,
    report: (await rows(Report)).some(({ endedAt }) => isAhead(endedAt)),
    checkpoint: (await rows(AuditCheckpointRow)).some(({ createdAt }) => isAhead(createdAt)),
    jobs: (await rows(Job)).every(({ endedAt }) => endedAt !== null),
  }));
  expect(await part(Leases).acquire('of a process that died', fleet.clusterId)).not.toBeNull();
  const backupsBefore = readdirSync(backups).length;
  expect(await jobs('rotate')).toEqual([]);

  await setBack(isRestarted);
  expect((await rows(Certificate)).filter(({ expiredAt }) => expiredAt !== null)).toEqual([]);
  expect((await rows(Renewal)).filter(({ nextCheckAt }) => nextCheckAt > clock.now() + DAY_MS)).toEqual([]);
  web.answer = (response) => void response.writeHead(204).end();
  clock.advance(78 * MINUTE_MS);
  const isNow = (at: number | null): boolean => at === clock.now();
  await until(async () => ({
    renewal: (await jobs('rotate')).some(({ state, clusterId }) => state === 'done' && clusterId !== null),
    proof: (await rows(ArbiterTest)).some(({ at }) => isNow(at)),
    delivery: (await ours())?.state === 'delivered',
    report: (await rows(Report)).some(({ createdAt }) => isNow(createdAt)),
    checkpoint: (await rows(AuditCheckpointRow)).some(({ createdAt }) => isNow(createdAt)),
    backup: readdirSync(backups).filter((name) => name.includes('T031800Z')).length === 1,
  }));
  expect(readdirSync(backups).length).toBeGreaterThan(backupsBefore);
  expect(await part(Leases).acquire('of a process that died', fleet.clusterId)).not.toBeNull();
  clock.advance(DAY_MS);
  await until(async () => ({
    conformance: (await rows(ConformanceRow)).every(({ checkedAt }) => isNow(checkedAt)),
    scan: (await rows(CertificateScan)).every(({ scannedAt }) => isNow(scannedAt)),
  }));
};

const alertsAreOnTime = async (aheadMs: number, isRestarted: boolean): Promise<void> => {
  const first = await startAlertsApp(startApp, { clock });
  app = first;
  const worse = await first.cluster('worse');
  const healed = await first.cluster('healed');
  clock.aheadMs = aheadMs;
  for (const clusterId of [worse, healed]) await first.vote(LOST, clusterId);
  await first.pass(60);
  await first.vote(AT_RISK);
  await first.vote({ ...LOST, findings: AT_RISK.findings ?? [] }, worse);
  await first.vote(HEALTHY, healed);
  await first.pass();
  const lostOf = async (hands: Pick<typeof first, 'alerts'>, clusterId: string) =>
    hands.alerts(`?clusterId=${clusterId}&rule=vote_lost`);
  expect(await first.alerts('?rule=vote_at_risk')).toEqual([]);
  expect(await lostOf(first, worse)).toMatchObject([{ updates: 0 }]);
  expect(await lostOf(first, healed)).toMatchObject([{ state: 'open' }]);

  await setBack(isRestarted);
  const next = isRestarted ? handsOn(app, first) : first;
  await next.pass(300);
  expect(await next.alerts('?rule=vote_at_risk')).toMatchObject([{ state: 'open' }]);
  expect(await lostOf(next, worse)).toMatchObject([{ updates: 1 }]);
  expect(await lostOf(next, healed)).toMatchObject([{ state: 'resolved' }]);
};

describe('a service whose clock was 400 days ahead', () => {
  it('renews, proves, checks, backs up, delivers and reports on time (invariant 17)', () =>
    everythingIsOnTime(400 * DAY_MS, false, null));

  it('opens, updates and resolves alerts on time', () => alertsAreOnTime(400 * DAY_MS, true));

  it('tells a customer about an arbiter that failed meanwhile', async () => {
    const alerts = await startAlertsApp(startApp, { clock, config: ALLOWED });
    app = alerts;
    await registerAt(app, web, { customerId: alerts.customerId, events: ['incident.opened'] });
    clock.aheadMs = 400 * DAY_MS;
    await new Timeline(alerts).play([60, withoutArbiter('duo'), ARBITER_DOWN]);
    await setBack(false);
    await new Timeline(alerts).play([180, withoutArbiter('duo'), ARBITER_DOWN]);
    expect(alerts.incidentNotices.map(({ customerId }) => customerId)).toEqual([null, alerts.customerId]);
  });
});

describe('a service whose clock was ahead', { tags: 'thorough' }, () => {
  const BRIEFLY = [
    { by: '3 hours', aheadMs: 3 * HOUR_MS, isRestarted: false },
    { by: '3 hours', aheadMs: 3 * HOUR_MS, isRestarted: true },
  ];

  it.each([...BRIEFLY, { by: '400 days', aheadMs: 400 * DAY_MS, isRestarted: true }])(
    'by $by puts nothing off (restarted: $isRestarted)',
    ({ aheadMs, isRestarted }) => everythingIsOnTime(aheadMs, isRestarted, null),
  );

  it.each([...BRIEFLY, { by: '400 days', aheadMs: 400 * DAY_MS, isRestarted: false }])(
    'by $by delays no alert (restarted: $isRestarted)',
    ({ aheadMs, isRestarted }) => alertsAreOnTime(aheadMs, isRestarted),
  );
});

it(
  'a rollover goes on after a refusal and after its rest, although both began while the clock was ahead',
  { tags: 'thorough' },
  async () => {
    const fleet = await startRolloverApp((options) => startApp({ ...options, clock }));
    app = fleet;
    const aheadForAMinute = async (id: string): Promise<void> => {
      clock.aheadMs = 3 * HOUR_MS;
      await fleet.settle(id);
      const isAhead = async (): Promise<boolean> =>
        (await rows(Rollover)).some(({ overSince }) => (overSince ?? 0) > clock.now() + HOUR_MS) ||
        (await rows(CampaignMember)).some(({ notBefore }) => (notBefore ?? 0) > clock.now() + HOUR_MS);
      clock.aheadMs = 0;
      clock.advance(MINUTE_MS);
      await app.tick('correct-times');
      expect(await isAhead()).toBe(false);
    };
    fleet.refusals.set('trust-ca c1', new Refusal('conflict', 'change_in_progress', 'Another job is changing c1.'));
    const id = await fleet.begin({ restMinutes: 60 });
    await aheadForAMinute(id);
    const asked = (): number => fleet.did.filter((what) => what === 'trust-ca c1').length;
    const before = asked();
    clock.advance(MINUTE_MS);
    await fleet.settle(id);
    expect(asked()).toBeGreaterThan(before);

    fleet.refusals.clear();
    await aheadForAMinute(id);
    expect((await fleet.settle(id)).rollover).toMatchObject({ phase: 'trust', waitsFor: [{ code: 'rollover_rests' }] });
    clock.advance(HOUR_MS);
    expect((await fleet.settle(id)).rollover.phase).toBe('clients');
  },
);

it(
  'a pause that is longer than any can be is ended, even if nothing else shows that the clock was ahead',
  { tags: 'thorough' },
  async () => {
    const fleet = await startJobsApp({ start: startWithTrueHosts });
    app = fleet;
    await fleet.ended(await fleet.onboard());
    await app.tick('watch-renewals');
    const heldUntil = plus(clock.now(), 400 * DAY_MS);
    await app.database.write((tx) => tx.manager.update(Renewal, { id: fleet.clusterId }, { heldUntil }));
    await setBack(true);
    const renewal = await app.database.read.manager.findOneByOrFail(Renewal, { id: fleet.clusterId });
    expect(renewal.heldUntil ?? 0).toBeLessThanOrEqual(clock.now());
  },
);

describe('a clock that was ahead, on PostgreSQL', { tags: 'thorough' }, () => {
  onPostgres(() => {
    const server = PostgresServer.running(inject('postgresFolder') ?? '');
    afterAll(() => server.dropCreatedDatabases());

    it('puts nothing off', () => everythingIsOnTime(400 * DAY_MS, true, server.createDatabase(MIGRATED)));

    it('is made up for by another process, if its own has died', async () => {
      const config = { databaseUrl: server.createDatabase(MIGRATED), kekFile: join(backups, 'kek') };
      app = await startApp({ config, clock });
      const wrong = new WrongClock();
      wrong.aheadMs = 400 * DAY_MS;
      const other = await startApp({ config, clock: wrong });
      await other.umpire.app.get(Leases, { strict: false }).acquire('cluster', 'job');
      await other.close();
      expect(await part(Leases).acquire('cluster', 'job')).toBeNull();
      clock.advance(MINUTE_MS);
      await corrected(app);
      // A holder that still runs counts on the rest of its lease (invariant 6).
      expect(await part(Leases).acquire('cluster', 'job')).toBeNull();
      clock.advance(MINUTE_MS);
      expect(await part(Leases).acquire('cluster', 'job')).not.toBeNull();
    });
  });
});

it('a clock that jumps ahead deletes nothing and gives up no delivery, until it has run for an hour', async () => {
  const config = { ...ALLOWED, backups: { directory: backups, everyHours: 24, days: 14 } };
  const fleet = await startJobsApp({ start: startWithTrueHosts, app: { config } });
  app = fleet;
  await fleet.ended(await fleet.onboard());
  const path = `/v1/webhooks/${(await registerAt(app, web, { events: ['alert.updated'] })).id}`;
  web.answer = (response) => void response.writeHead(503).end();
  await enqueue(app, { event: 'alert.updated' });
  const begunAt = clock.now();
  const kept = async () => ({
    reading: (await rows(Reading)).some(({ at }) => at === begunAt),
    backup: readdirSync(backups).some((name) => name.includes('2026-11-22')),
    delivery: (await deliveriesOf(app, path)).some(({ sequence, state }) => sequence === 1 && state === 'pending'),
  });
  const attempts = async (): Promise<number> => (await deliveriesOf(app, path)).at(-1)?.log.length ?? 0;
  await until(async () => ({ ...(await kept()), attempted: (await attempts()) === 1 }));

  clock.advance(2 * HOUR_MS);
  await until(async () => ({ attempted: (await attempts()) === 2 }));
  clock.aheadMs = 400 * DAY_MS;
  await until(async () => ({ attempted: (await attempts()) === 3 }));
  expect(await kept()).toEqual({ reading: true, backup: true, delivery: true });

  // The newest three backups stay in any case.
  for (const _day of [1, 2]) {
    clock.advance(DAY_MS);
    await app.tick('make-backups');
  }
  await until(async () => Object.fromEntries(Object.entries(await kept()).map(([what, isKept]) => [what, !isKept])));
});
