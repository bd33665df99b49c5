import { afterAll, afterEach, beforeAll, describe, expect, inject, it, onTestFinished, vi } from 'vitest';
import { CertificatesSource } from '../../../src/alerts/sources/certificates.ts';
import { VotesSource } from '../../../src/alerts/sources/votes.ts';
import { BackupsSource } from '../../../src/backups/backups-source.ts';
import { DeliveriesStore } from '../../../src/delivery/deliveries.store.ts';
import { WebhooksStore } from '../../../src/delivery/webhooks.store.ts';
import { GuestsStore } from '../../../src/guests/guests.store.ts';
import { GatherFacts } from '../../../src/incidents/gather-facts.ts';
import { SendDigest } from '../../../src/incidents/send-digest.ts';
import { SightingsStore } from '../../../src/incidents/sightings.store.ts';
import {
  OWNED_LOOPS,
  SCHEDULES,
  WORKER_LOOPS,
  type LoopEntry,
  type LoopName,
} from '../../../src/platform/clock/loop-registry.ts';
import { heartbeatOf } from '../../../src/platform/config/heartbeat-config.ts';
import { ReadVotes } from '../../../src/votes/read/read-votes.ts';
import { ClusterEventsStore } from '../../../src/votes/store/events/cluster-events.store.ts';
import { FreshnessStore } from '../../../src/votes/store/freshness.store.ts';
import { WatchersStore } from '../../../src/votes/store/watchers/watchers.store.ts';
import { WatchVotes } from '../../../src/votes/watch/watch-votes.ts';
import { launchBrowser, Visitor } from '../../browser/browser.ts';
import { User } from '../../cli/user.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import { ADMIN_TOKEN, startApp, type TestApp } from '../app.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { ALLOWED, registerAt } from '../delivery/receiver.ts';
import { MIGRATED } from '../prepared-databases.ts';

/** As Healthchecks has it, which is told of a failure. */
const PING = '/ping/01900000-0000-7000-8000-000000000001';

const STAGED = Object.entries<LoopEntry>({ ...SCHEDULES, ...OWNED_LOOPS, ...WORKER_LOOPS })
  .filter(([, { stage }]) => stage !== null)
  .map(([name, entry]) => ({ name: name as LoopName, ...entry }));

/** A method that each of these loops needs. */
const NEEDS: Partial<Record<LoopName, readonly [{ readonly prototype: object }, string]>> = {
  'look-at-arbiter': [ReadVotes, 'ofInstances'],
  'look-at-nodes': [ReadVotes, 'ofNodes'],
  'read-guests': [GuestsStore, 'due'],
  'divide-arbiters': [WatchersStore, 'leases'],
  'expire-views': [FreshnessStore, 'staleClusters'],
  'evaluate-alerts': [VotesSource, 'due'],
  'watch-backups': [BackupsSource, 'due'],
  'update-incidents': [SightingsStore, 'open'],
  'report-outages': [ClusterEventsStore, 'stopsAndCrashes'],
  'send-digest': [SendDigest, 'run'],
  'repeat-incidents': [WebhooksStore, 'activeIn'],
  'test-receivers': [WebhooksStore, 'testedMonthly'],
  'deliver-notices': [DeliveriesStore, 'due'],
};

const breakLoop = (name: LoopName) => {
  const [owner, method] = NEEDS[name] ?? [];
  if (!owner || !method) throw new Error(`say in NEEDS how to break ${name}`);
  return vi.spyOn(owner.prototype as Record<string, () => unknown>, method).mockRejectedValue(new Error('a bug'));
};

/** Runs the loops that alarms need every 20 s. */
const live = async (app: TestApp, seconds: number, without?: LoopName): Promise<void> => {
  for (let passed = 0; passed < seconds; passed += 20) {
    app.idle(20_000);
    app.clock.advance(20_000);
    for (const { name, runsIn } of STAGED)
      if (name !== without && runsIn(app.config)) await app.tick(name).catch(() => undefined);
  }
};

const findingsOf = async ({ nobody }: TestApp): Promise<unknown[]> => (await nobody.get('/readyz')).body.findings ?? [];
const broken = (stage: string | null) => [{ code: 'alarm_stage_broken', params: { stage } }];

afterEach(() => void vi.restoreAllMocks());

describe('the way from a reading to a delivery', () => {
  let app: JobsApp;
  let web: WebServer;

  beforeAll(async () => {
    web = await startWebServer();
    const heartbeat = heartbeatOf(`http://127.0.0.1:${web.port}${PING}`, undefined);
    app = await startJobsApp({ app: { config: { ...ALLOWED, heartbeat } } });
    await registerAt(app, web);
    await app.ended(await app.onboard());
    await app.tick('read-after-job');
  });
  afterAll(async () => {
    await app.close();
    await web.close();
  });

  const beat = async (): Promise<string[]> => {
    const before = web.seen.length;
    await app.tick('send-heartbeat');
    return web.seen
      .slice(before)
      .flatMap(({ path }) => (path === PING ? 'good' : path === `${PING}/fail` ? 'fail' : []));
  };
  const expectGood = async (): Promise<void> => expect([await findingsOf(app), await beat()]).toEqual([[], ['good']]);
  const expectBroken = async (stage: string | null): Promise<void> => {
    expect(await findingsOf(app)).toMatchObject(broken(stage));
    expect(await beat()).toEqual(['fail']);
    expect(web.seen.at(-1)?.body).toContain('An alarm might not arrive');
  };

  it('has a loop in every stage, and this test knows how to break each', () => {
    expect(new Set(STAGED.map(({ stage }) => stage))).toEqual(
      new Set(['readings', 'votes', 'alerts', 'incidents', 'deliveries']),
    );
    expect(Object.keys(NEEDS).toSorted()).toEqual(STAGED.map(({ name }) => name).toSorted());
  });

  describe.each(STAGED.filter(({ name }) => name !== 'divide-arbiters'))('with $name', ({ name, stage }) => {
    it('stops the heartbeat while that loop keeps failing, but not for one failure (invariant 50)', async () => {
      const bug = breakLoop(name);
      await live(app, 20);
      await expectGood();
      await live(app, 100);
      await expectBroken(stage);
      bug.mockRestore();
      await live(app, 20);
      await expectGood();
    });

    it('stops the heartbeat while that loop hangs', async () => {
      // A reading of the arbiter would ask for one of the nodes.
      vi.spyOn(WatchVotes.prototype, 'nodesNow').mockResolvedValue();
      await live(app, 220, name);
      expect(await findingsOf(app)).toEqual(expect.arrayContaining([expect.objectContaining(broken(stage)[0])]));
      expect(await beat()).toEqual(['fail']);
      await live(app, 20);
      await expectGood();
    });
  });

  it('takes no round for good that has left out its work', async () => {
    vi.spyOn(CertificatesSource.prototype, 'due').mockRejectedValue(new Error('a bug'));
    await live(app, 360);
    await app.tick('evaluate-alerts');
    await expectBroken('alerts');
    vi.restoreAllMocks();

    const rounds = vi.spyOn(GatherFacts.prototype, 'run').mockRejectedValue(new Error('a bug'));
    await live(app, 60);
    rounds.mockResolvedValue('skipped');
    await live(app, 20);
    await expectBroken('incidents');
    rounds.mockRestore();
    await live(app, 20);
    await expectGood();
  });

  it('is named by "umpire check" and "umpire status" when it is broken', async () => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    breakLoop('update-incidents');
    await live(app, 60);
    for (const { exitCode, out } of await Promise.all([user.run('check'), user.run('status')]))
      expect([exitCode, out]).toEqual([1, expect.stringContaining('turning alerts into messages fails')]);
  });

  it('is named by the dashboard while it is broken', { tags: 'chromium' }, async () => {
    const browser = await launchBrowser();
    onTestFinished(() => browser.close());
    const bug = breakLoop('deliver-notices');
    await live(app, 60);
    const visitor = await Visitor.of(browser, app.url, {});
    await visitor.signIn(ADMIN_TOKEN, '/');
    await visitor.sees('because sending messages fails');
    bug.mockRestore();
    await live(app, 20);
    await visitor.page.getByText('Umpire is not ready.').waitFor({ state: 'detached' });
  });

  it('expects no readings of a cluster that has given up its vote', async () => {
    await app.ended(await app.offboard());
    await live(app, 20);
    await live(app, 300, 'look-at-nodes');
    await expectGood();
  });
});

it('sends no heartbeat after a start until the loops have worked', async () => {
  const web = await startWebServer();
  onTestFinished(() => web.close());
  const bug = breakLoop('update-incidents');
  const app = await startApp({
    loops: 'all',
    config: { heartbeat: heartbeatOf(`http://127.0.0.1:${web.port}${PING}`, 500) },
  });
  onTestFinished(() => app.close());
  await expect.poll(() => app.logged()).toContain('no heartbeat');
  expect(web.seen.filter(({ path }) => path === PING)).toEqual([]);
  bug.mockRestore();
  await expect.poll(() => web.seen.at(-1)?.path).toBe(PING);
});

onPostgres(() => {
  const server = PostgresServer.running(inject('postgresFolder') ?? '');
  afterAll(() => server.dropCreatedDatabases());

  it('a process that only serves the API gives the answer of its workers, and misses them', async () => {
    const databaseUrl = server.createDatabase(MIGRATED);
    const api = await startApp({ config: { databaseUrl, role: 'api' } });
    onTestFinished(() => api.close());
    const config = { databaseUrl, role: 'worker', kekFile: api.config.kekFile } as const;
    const worker = await startApp({ config, clock: api.clock });
    onTestFinished(() => worker.close());
    const afterAMinute = async (): Promise<unknown[]> => {
      api.idle(60_000);
      await live(worker, 60);
      await worker.tick('share-stages');
      expect(await findingsOf(api)).toEqual(await findingsOf(worker));
      return findingsOf(api);
    };
    expect(await findingsOf(api)).toEqual([]);
    const bug = breakLoop('divide-arbiters');
    expect(await afterAMinute()).toMatchObject(broken('readings'));
    bug.mockRestore();
    expect(await afterAMinute()).toEqual([]);
    api.clock.advance(31_000);
    expect(await findingsOf(api)).toMatchObject([{ code: 'no_worker' }]);
  });
});
