import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, inject, it, onTestFinished, vi } from 'vitest';
import { OWNED_LOOPS, WORKER_LOOPS } from '../../src/platform/clock/loop-registry.ts';
import { Repeat, type RepeatedWork } from '../../src/platform/clock/loops.ts';
import type { Config } from '../../src/platform/config/config.ts';
import { heartbeatOf } from '../../src/platform/config/heartbeat-config.ts';
import { LocalQueue } from '../../src/platform/queue/memory-queue.ts';
import { WorkQueue } from '../../src/platform/queue/queue.ts';
import { RecordRefusals } from '../../src/access/record-refusals.ts';
import { forbidden } from '../../src/kernel/refusal.ts';
import { WatchClosely } from '../../src/votes/watch/watch-closely.ts';
import { onPostgres, PostgresServer } from '../unit/platform/postgres-server.ts';
import { startWebServer } from '../unit/platform/webhook/web-server.ts';
import { startApp, type TestApp, type TestOptions } from './app.ts';
import { startJobsApp } from './changes/jobs-app.ts';
import { MIGRATED } from './prepared-databases.ts';
import { freePort } from '../machine/free-port.ts';

/* The periods in seconds, written out so that a change of the registry shows here. */
const EVERYWHERE = { 'start-overdue-checks': 1, 'watch-closely': 2, 'correct-times': 1, 'count-refusals': 3_600 };
const IN_WORKERS = {
  'store-checkpoints': 1,
  'scan-certificates': 60,
  'expire-views': 1,
  'read-guests': 20,
  'prune-onboardings': 3_600,
  'prune-windows': 3_600,
  'drive-campaigns': 2,
  'test-arbiters': 60,
  'refuse-old-hosts': 60,
  'check-conformance': 60,
  'restore-revocations': 60,
  'evaluate-alerts': 2,
  'update-incidents': 1,
  'report-outages': 5,
  'send-digest': 60,
  'repeat-incidents': 60,
  'test-receivers': 60,
  'send-audit-log': 2,
  'rotate-ssh-keys': 10,
  'revoke-deleted-nodes': 60,
  'continue-locks': 5,
  'continue-removals': 5,
  'watch-backups': 60,
  'compare-restored-hosts': 10,
  'ask-standby': 60,
  'update-standby-copy': 60,
  'sweep-jobs': 60,
  'deliver-notices': 1,
};
const IF_CONFIGURED = { 'record-sealing-keys': 60, 'sweep-tunnels': 10 };
const IN_WORKERS_IF_CONFIGURED = {
  'divide-arbiters': 1,
  'share-stages': 5,
  'replace-tunnel-keys': 10,
  'read-waiting-hosts': 5,
  'drop-waiting-hosts': 5,
  'resume-jobs': 15,
  'send-heartbeat': 20,
  'make-backups': 60,
  'mark-history': 5,
};

afterEach(() => vi.restoreAllMocks());

/** Starts a service, and returns the period of each loop that has set a timer. */
const timersOf = async (options: TestOptions): Promise<Record<string, number>> => {
  const starts = vi.spyOn(Repeat.prototype, 'start');
  const intervals = vi.spyOn(globalThis, 'setInterval');
  const app = await startApp(options);
  app.umpire.app.get(WatchClosely, { strict: false }).extend();
  const request = { header: () => undefined, ip: '127.0.0.1' } as never;
  await app.umpire.app.get(RecordRefusals).run(request, forbidden('cross_site'));
  await app.close();
  const periods = new Map(intervals.mock.results.map(({ value }, at) => [value, intervals.mock.calls[at]?.[1]]));
  const timers = (starts.mock.contexts as Repeat[]).flatMap((loop) => {
    const everyMs = periods.get(Reflect.get(loop, 'timer'));
    return everyMs === undefined ? [] : [[(Reflect.get(loop, 'work') as RepeatedWork).what, everyMs / 1_000]];
  });
  return Object.fromEntries(timers);
};

/** The names that a queue of the service will process again later. */
const schedulesOf = async ({ umpire }: TestApp): Promise<string[]> => {
  const counts = await Promise.all([WorkQueue, LocalQueue].map((queue) => umpire.app.get(queue).counts()));
  return counts.flatMap((one) => (one.ok ? one.value : [])).flatMap(({ name, delayed }) => (delayed > 0 ? name : []));
};

describe('the wiring of production', () => {
  it('starts no optional loop without its setting', async () => {
    expect(await timersOf({ loops: 'all' })).toEqual({ ...EVERYWHERE, ...IN_WORKERS });
  });

  it('sets the schedules in the queues, and reads the hosts after a job', async () => {
    const cadence = { arbiterEveryMs: 86_400_000, nodesEveryMs: 86_400_000 };
    const app = await startJobsApp({ app: { loops: 'all', config: { cadence } } });
    onTestFinished(() => app.close());
    await app.ended(await app.onboard());
    const wake = vi.spyOn(app.umpire.app.get(LocalQueue), 'wake');
    await expect.poll(() => wake).toHaveBeenCalledWith('look-at-nodes', app.clusterId);
    const { instanceId } = (await app.admin.get(`/v1/clusters/${app.clusterId}`).expect(200)).body;
    await expect.poll(() => wake).toHaveBeenCalledWith('look-at-qnetd', instanceId);
    expect((await schedulesOf(app)).toSorted()).toEqual([
      'look-at-arbiter',
      'look-at-nodes',
      'reports',
      'watch-renewals',
    ]);
  });

  onPostgres(() => {
    const server = PostgresServer.running(inject('postgresFolder') ?? '');
    afterAll(() => server.dropCreatedDatabases());
    const ALL = { ...EVERYWHERE, ...IF_CONFIGURED, ...IN_WORKERS, ...IN_WORKERS_IF_CONFIGURED };

    it.each([
      ['api', { ...EVERYWHERE, ...IF_CONFIGURED }],
      ['worker', ALL],
      ['all', ALL],
    ] as const)('starts every loop of the role %s, and no other', async (role, expected) => {
      expect(Object.keys(ALL).toSorted()).toEqual(Object.keys({ ...WORKER_LOOPS, ...OWNED_LOOPS }).toSorted());
      const watcher = await startWebServer();
      onTestFinished(() => watcher.close());
      const address = { host: '127.0.0.1', port: await freePort() };
      const dataDirectory = mkdtempSync(join(tmpdir(), 'umpire-loops-'));
      const config: Partial<Config> = {
        role,
        databaseUrl: server.createDatabase(MIGRATED),
        tunnels: { address, key: 'first', server: { runs: 'here', ...address } },
        resumesJobs: true,
        heartbeat: heartbeatOf(`http://127.0.0.1:${watcher.port}/check`, 20_000),
        backups: { directory: join(dataDirectory, 'backups'), everyHours: 24, days: 14 },
        startFrozen: 'auto',
      };
      expect(await timersOf({ loops: 'all', config, dataDirectory })).toEqual(expected);
    });
  });
});

describe('a feature test', () => {
  it('starts without any timer', async () => {
    expect(await timersOf({})).toEqual({});
  });

  it('has no schedule in a queue, and reads the hosts only at a tick', async () => {
    const app = await startJobsApp();
    onTestFinished(() => app.close());
    await app.ended(await app.onboard());
    await app.tick('read-after-job');
    expect(await schedulesOf(app)).toEqual([]);
    const before = app.hosts.calls.length;
    await app.tick('look-at-nodes');
    expect(app.hosts.calls.slice(before).filter(({ script }) => script === 'look-node.sh')).toHaveLength(2);
  });
});
