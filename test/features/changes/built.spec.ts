/** @module-tag thorough */
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Role } from '../../../src/platform/config/config.ts';
import { unhinderedMs } from '../../runner/cpu-time.ts';
import { directoryForEachTest, forAllTests } from '../../runner/set-up.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { findRedis, RedisServer } from '../../unit/platform/queue/redis-server.ts';
import { buildService } from '../built-service.ts';
import { FakeHosts } from '../fake-hosts.ts';
import { SshHosts } from '../ssh-hosts.ts';
import { BuiltService, MachineClock, registerHosts, type Places } from './built-jobs.ts';
import { hangIn } from './interferences.ts';

const REDIS_MISSING = 'redis-server is not installed (Debian: apt install redis-server)';
const SECOND = '10.77.1.2';

let hosts: FakeHosts;
let front: SshHosts;
let services: BuiltService[];

const build = forAllTests(buildService);

const folder = directoryForEachTest();
beforeEach(async () => {
  hosts = new FakeHosts(2, new MachineClock());
  front = await SshHosts.start(hosts);
  services = [];
});
afterEach(async () => {
  for (const { run } of services) await run.end('SIGKILL');
  await front[Symbol.asyncDispose]();
});

const placesIn = (name: string, shared: Partial<Places> = {}): Places => ({
  dataDirectory: join(folder, name),
  kekFile: join(folder, 'kek'),
  databaseUrl: null,
  redisUrl: null,
  ...shared,
});
const start = (places: Places, role: Role = 'all'): BuiltService => {
  const service = new BuiltService(build, places, role);
  services.push(service);
  return service;
};

const scripts = () => hosts.calls.map(({ script }) => script).filter((script) => !script.startsWith('look-'));
/** A timer sends the history mark, and may do so just before a freeze. `freeze.spec.ts` shows that a freeze stops it. */
const changes = () => hosts.changes.map(({ script }) => script).filter((script) => script !== 'history-mark.sh');

describe('the service as a process, told to stop while a step hangs', () => {
  it('exits with 0 within 30 s, then repeats that step and finishes the job at its next start (invariants 8 and 10)', async () => {
    const places = placesIn('data');
    const clusterId = await registerHosts(places, hosts, front);
    const first = start(places);
    const begun = hangIn(hosts, 'start-qdevice.sh', SECOND);
    const id = await first.onboard(clusterId);
    await begun;
    const before = unhinderedMs();
    expect(await first.run.end('SIGTERM')).toBe(0);
    expect(unhinderedMs() - before).toBeLessThan(30_000);
    expect(first.run.stderr).not.toContain('shutdown took too long');
    const job = await start(places).until(id, 'done', 'undone', 'frozen');
    expect(job).toMatchObject({ state: 'done', finding: null });
    expect(job.steps.filter(({ attempts }) => attempts > 1).map(({ name }) => name)).toEqual(['start-qdevice']);
    expect(hosts.cluster.nodes.map(({ runsDevice }) => runsDevice)).toEqual([true, true]);
  });
});

const twoInstances = (): void => {
  const postgres = forAllTests(() => PostgresServer.start());
  const redis = forAllTests(() => RedisServer.start());

  /** The other one only serves the API, so it never takes the job. */
  const startBoth = async () => {
    const shared = { databaseUrl: postgres.createDatabase(), redisUrl: redis.url };
    const clusterId = await registerHosts(placesIn('first', shared), hosts, front);
    const worker = start(placesIn('second', shared));
    const other = start(placesIn('third', shared), 'api');
    await other.run.listening();
    return { clusterId, worker, other };
  };
  const nowMs = (): number => unhinderedMs(...services.flatMap(({ run }) => run.process.pid ?? []));

  it('stops the other within a second: running work is aborted, nothing new starts, and it resumes after the release (invariant 29)', async () => {
    const { clusterId, worker, other } = await startBoth();
    const begun = hangIn(hosts, 'start-qdevice.sh', SECOND);
    const id = await worker.onboard(clusterId);
    await begun;
    const before = changes();
    const askedAt = nowMs();
    await other.ask('POST', '/v1/freeze', { reason: 'a person says stop' });
    const job = await worker.until(id, 'frozen', 'done', 'undone');
    expect(nowMs() - askedAt).toBeLessThan(1_000);
    expect(job).toMatchObject({ state: 'frozen', finding: { code: 'service_frozen' } });
    await wait(1_500);
    expect(changes()).toEqual(before);
    await worker.ask('DELETE', '/v1/freeze', undefined, { 'if-match': '*' });
    await other.ask('POST', `/v1/jobs/${id}/retry`);
    expect(await other.until(id, 'done', 'undone', 'frozen')).toMatchObject({ state: 'done' });
  });

  it('stops the other before its next changing command, if none was running (invariant 29)', async () => {
    const { clusterId, worker, other } = await startBoth();
    const looking = Promise.withResolvers<void>();
    const go = Promise.withResolvers<void>();
    // A probe in the middle of the job: the next command would be the reload.
    hosts.before('look-gates.sh', async () => {
      looking.resolve();
      await go.promise;
    });
    const id = await worker.onboard(clusterId);
    await looking.promise;
    await other.ask('POST', '/v1/freeze', { reason: 'a person says stop' });
    const frozenAt = nowMs();
    go.resolve();
    const job = await worker.until(id, 'frozen', 'done', 'undone');
    expect(nowMs() - frozenAt).toBeLessThan(1_000);
    expect(job).toMatchObject({ state: 'frozen', finding: { code: 'service_frozen' } });
    expect(scripts()).not.toContain('reload.sh');
  });
};

describe('a freeze set on one of two instances', () => {
  if (findRedis() !== null) onPostgres(twoInstances);
  else if (process.env['CI'] === undefined) it.skip(`skipped: ${REDIS_MISSING}`, () => undefined);
  else {
    it('is tested with a real Redis', () => {
      expect.fail(REDIS_MISSING);
    });
  }
});
