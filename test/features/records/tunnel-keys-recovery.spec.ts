/**
 * @module-tag sshd
 * @module-tag thorough
 */
import { once } from 'node:events';
import { copyFileSync, mkdtempDisposableSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, inject, it } from 'vitest';
import { writeBackup } from '../../../src/backups/make-backup.ts';
import { restoreBackup } from '../../../src/backups/restore-backup.ts';
import { ENTITIES } from '../../../src/entities.ts';
import type { HostAddress } from '../../../src/kernel/names.ts';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import { sqliteFileIn } from '../../../src/platform/database/sqlite-file.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { startApp } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { MIGRATED } from '../prepared-databases.ts';
import { CallingFleet, keepSuspended, publicKeysOf, SLOWLY, trustedBy } from './calling-fleet.ts';
import { freePort } from '../../machine/free-port.ts';

const newFolder = () => mkdtempDisposableSync(join(tmpdir(), 'umpire-test-'));
const backupsIn = (directory: string) => ({ backups: { directory, everyHours: 24, days: 14 } });

/** Stops the service just before or after the next script, so that nothing more is recorded, and starts it again. */
const interrupt = async (fleet: CallingFleet, when: 'before' | 'after', skipped = 0): Promise<void> => {
  const reached = Promise.withResolvers<void>();
  let count = 0;
  fleet.intercept = async (run, signal) => {
    if (count++ < skipped) return run();
    if (when === 'after') await run();
    reached.resolve();
    await once(signal!, 'abort');
    throw new SshFailure('ssh_aborted', 'pve-1' as HostAddress);
  };
  await fleet.app.admin.post('/v1/tunnel-keys/retry').expect(202);
  await reached.promise;
  await fleet.app.stop();
  fleet.intercept = (run) => run();
  await fleet.resume();
};

const restore = async (fleet: CallingFleet, file: string): Promise<string> => {
  const { config, clock } = fleet.app;
  clock.advance(SECOND_MS);
  return (await restoreBackup({ ...config, file, entities: ENTITIES }, clock.now())).join('\n');
};

const release = async ({ app }: CallingFleet): Promise<void> => {
  await app.tick('compare-restored-hosts');
  await expect.poll(async () => (await app.admin.delete('/v1/freeze').set('If-Match', '*')).ok, SLOWLY).toBe(true);
};

onEachDatabase('a replacement of the tunnel keys that is interrupted', (start) => {
  it('lets the node call in at each point, and ends after a restart', async () => {
    await using fleet = await CallingFleet.start(start);
    const node = await fleet.enrol('pve-1');
    await fleet.disconnect(node);
    await fleet.request('replacement');
    await fleet.reconnect(node);
    const points = [
      ['before', 0, 2],
      ['after', 0, 4],
      ['before', 1, 4],
      ['after', 0, 2],
    ] as const;
    for (const [when, skipped, keys] of points) {
      await interrupt(fleet, when, skipped);
      expect(trustedBy(node)).toHaveLength(keys);
      await fleet.reconnect(node);
    }
    expect(await fleet.settle()).toMatchObject({ phase: null });
    expect(trustedBy(node)).toEqual(publicKeysOf(await fleet.keys()));
  });
});

onPostgres(() => {
  const postgres = PostgresServer.running(inject('postgresFolder') ?? '');
  afterAll(() => postgres.dropCreatedDatabases());

  it('a worker replaces the keys of a tunnel server that runs in another process', async () => {
    const address = { host: '127.0.0.1', port: await freePort() };
    const forProcesses = { host: '127.0.0.1', port: await freePort() };
    const tunnels = { address, key: 'first', server: { runs: 'here', ...address, forProcesses } } as const;
    const databaseUrl = postgres.createDatabase(MIGRATED);
    await using fleet = await CallingFleet.start(startApp, { databaseUrl, role: 'api', tunnels });
    const { config, clock, admin } = fleet.app;
    const elsewhere = { ...tunnels, server: { runs: 'elsewhere', ...forProcesses } } as const;
    const ofWorker = { databaseUrl, kekFile: config.kekFile, role: 'worker', tunnels: elsewhere } as const;
    const worker = await startApp({ clock, config: ofWorker, login: fleet.logIn });
    await using _closing = { [Symbol.asyncDispose]: () => worker.close() };
    const settle = async (): Promise<unknown> => {
      await worker.tick('replace-tunnel-keys');
      return (await admin.get('/v1/tunnel-keys')).body;
    };
    const node = await fleet.enrol('pve-1');
    await admin.post('/v1/tunnel-keys/replacement').expect(202);
    await expect.poll(settle, SLOWLY).toMatchObject({ phase: 'removing', tunnels: [{ state: 'pending' }] });
    await fleet.reconnect(node);
    await fleet.app.tick('sweep-tunnels');
    clock.advance(20 * SECOND_MS);
    await expect.poll(settle, SLOWLY).toMatchObject({ phase: null });
    expect(trustedBy(node)).toEqual(publicKeysOf(await fleet.keys()));
    await fleet.reconnect(node);
  });
});

describe('a replacement of the tunnel keys, and backups', () => {
  it('takes the old keys from no node until a backup has the new ones', async () => {
    using folder = newFolder();
    const directory = join(folder.path, 'backups');
    writeFileSync(directory, 'not a directory');
    await using fleet = await CallingFleet.start(startApp, backupsIn(directory));
    const node = await fleet.enrol('pve-1');
    const tunnels = [{ state: 'failed', finding: { code: 'backup_failed' } }];
    expect(await fleet.request('replacement')).toMatchObject({ phase: 'removing', tunnels });
    expect(trustedBy(node)).toHaveLength(4);
    rmSync(directory);
    const { fingerprint, phase } = await fleet.request('retry');
    expect(phase).toBeNull();

    await fleet.app.stop();
    rmSync(sqliteFileIn(fleet.app.config.dataDirectory));
    await restore(fleet, join(directory, readdirSync(directory)[0]!));
    await fleet.resume();
    await keepSuspended(fleet.app);
    await fleet.reconnect(node);
    await release(fleet);
    expect(await fleet.settle()).toMatchObject({ phase: null, fingerprint });
  });

  it('a restore of an earlier backup takes the keys from the previous database, or else from a later backup', async () => {
    using folder = newFolder();
    await using fleet = await CallingFleet.start(startApp, backupsIn(join(folder.path, 'backups')));
    const [node, away] = [await fleet.enrol('pve-1'), await fleet.enrol('away')];
    const file = join(folder.path, 'before.sqlite');
    await writeBackup(fleet.app.config, file);
    await fleet.disconnect(away);
    const without = [(await fleet.tunnelOf(away)).id];
    for (const _ of ['once', 'twice']) {
      fleet.app.clock.advance(SECOND_MS);
      await fleet.request('replacement');
      await fleet.request('switch', { without });
    }
    const progress = await fleet.settle();
    expect(progress).toMatchObject({ tunnels: [{ hostname: 'away', state: 'locked-out' }] });

    await fleet.app.stop();
    expect(await restore(fleet, file)).toContain('taken from the previous database');
    await fleet.resume();
    await keepSuspended(fleet.app);
    await fleet.reconnect(node);
    expect(await fleet.settle()).toEqual(progress);

    await fleet.app.stop();
    writeFileSync(sqliteFileIn(fleet.app.config.dataDirectory), 'damaged');
    expect(await restore(fleet, file)).toMatch(/taken from .*-extra\.sqlite/);
    await fleet.resume();
    await keepSuspended(fleet.app);
    await fleet.reconnect(node);
    await release(fleet);
    expect(await fleet.settle()).toEqual(progress);
  });

  it('a restore takes no keys that have not replaced its own, and warns of those that it cannot open', async () => {
    using folder = newFolder();
    const [file, oldKek] = [join(folder.path, 'before.sqlite'), join(folder.path, 'kek')];
    await using fleet = await CallingFleet.start(startApp);
    const { config } = fleet.app;
    const old = publicKeysOf(await fleet.keys());
    await writeBackup(config, file);
    copyFileSync(config.kekFile, oldKek);
    await fleet.app.stop();
    writeFileSync(config.kekFile, `${Buffer.alloc(32, 7).toString('base64')}\n${readFileSync(oldKek, 'utf8')}`);
    await fleet.resume();
    await fleet.request('replacement');
    await fleet.app.stop();
    copyFileSync(oldKek, config.kekFile);
    expect(await restore(fleet, file)).toMatch(/WARNING: the keys of the tunnel server were replaced/);

    rmSync(sqliteFileIn(config.dataDirectory));
    await fleet.resume();
    await fleet.request('replacement');
    await fleet.app.stop();
    expect(await restore(fleet, file)).not.toContain('tunnel server');
    await fleet.resume();
    expect(publicKeysOf(await fleet.keys())).toEqual(old);
  });

  it('with only a backup from before the switch, forcing it again brings the nodes back', async () => {
    using folder = newFolder();
    await using fleet = await CallingFleet.start(startApp);
    const node = await fleet.enrol('pve-1');
    await fleet.disconnect(node);
    await fleet.request('replacement');
    const file = join(folder.path, 'during.sqlite');
    await writeBackup(fleet.app.config, file);
    await fleet.reconnect(node);
    const { fingerprint } = await fleet.settle();

    await fleet.app.stop();
    rmSync(sqliteFileIn(fleet.app.config.dataDirectory));
    await restore(fleet, file);
    await fleet.resume();
    await keepSuspended(fleet.app);
    await release(fleet);
    await fleet.request('switch', { without: [(await fleet.tunnelOf(node)).id] });
    await fleet.reconnect(node);
    expect(await fleet.settle()).toMatchObject({ phase: null, fingerprint });
  });
});
