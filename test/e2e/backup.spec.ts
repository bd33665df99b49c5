import { readFileSync } from 'node:fs';
import { copyFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import { expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import type { JobView } from './client.ts';
import { differences, treesOf } from './refusal.ts';
import { comparison, release } from './restoring.ts';
import { codesOf, describeWorld, stepsOf } from './world.ts';

const TRY = readFileSync(new URL('../../src/corosync/scripts/try-certificate.sh', import.meta.url), 'utf8');
const NODE_DATABASE = '/etc/corosync/qdevice/net/nssdb';
const STOLEN = '/root/stolen';
const REFUSED = expect.stringContaining('REVOKED_CERT_ALERT') as string;

describeWorld('A restored backup', {}, (world) => {
  let duo = '';
  let pair = '';
  /** A job that is under way while the backup is made. */
  let unfinished = '';

  const backup = (): string => join(world().service.dataDirectory, 'backup.sqlite');
  const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');
  const tried = async (node: LabHost, database: string, cluster = 'duo'): Promise<string> =>
    (await node.run(['sh', '-c', TRY, 'try', database, world().lab.arbiter.address, '5403', cluster])).stdout;

  /** Revokes a node's current certificate. Restarting qnetd makes it read the new list at once instead of within a minute. */
  const revoke = async (clusterId: string, nodeId: number): Promise<JobView> => {
    const { client, lab } = world();
    const { id } = await client.post<JobView>('/v1/jobs', { kind: 'revoke', clusterId, options: { nodeId } });
    const publishedOrEnded = async (): Promise<boolean> => {
      const { state, steps } = await client.get<JobView>(`/v1/jobs/${id}`);
      const publishing = steps.find(({ name }) => name === 'publish-revocations');
      return publishing?.state === 'done' || !['queued', 'running'].includes(state);
    };
    await until('the list is published', publishedOrEnded, { withinMs: 60_000, everyMs: 200 });
    await lab.arbiter.run(['systemctl', 'restart', 'corosync-qnetd']);
    return client.jobEnd(id, { timeoutMs: 200_000 });
  };

  it('is taken while the service is running a job', async () => {
    const { client, inventory, service } = world();
    done(await inventory.prepareArbiter());
    [duo, pair] = [await inventory.register('duo'), await inventory.register('pair')];
    for (const job of await Promise.all([inventory.onboard(duo), inventory.onboard(pair)])) done(job);
    unfinished = (await client.post<JobView>('/v1/jobs', { kind: 'rotate', clusterId: pair })).id;
    const begun = async () =>
      (await client.get<JobView>(`/v1/jobs/${unfinished}`)).steps.some(({ attempts }) => attempts > 0);
    await until('the rotation has begun', begun, { withinMs: 30_000, everyMs: 50 });
    const database = new Sqlite(join(service.dataDirectory, 'umpire.sqlite'), { readonly: true });
    await database.backup(backup());
    database.close();
    done(await client.jobEnd(unfinished));
  });

  it('lacks a revocation, and the jobs before it', async () => {
    const { client, lab } = world();
    const thief = lab.host('duo-1');
    await thief.run(`cp -rL ${NODE_DATABASE} ${STOLEN}`);
    for (const clusterId of [duo, pair, duo, pair]) done(await client.run({ kind: 'verify', clusterId }));
    expect(await tried(thief, STOLEN)).toBe('accepted\n');
    done(await revoke(duo, 1));
    expect(await tried(thief, STOLEN)).toEqual(REFUSED);
  });

  it('is noticed although it is a plain copy, and changes no host until a person agrees (invariant 25)', async () => {
    const { client, service, lab } = world();
    const live = join(service.dataDirectory, 'umpire.sqlite');
    await service.kill();
    const before = await treesOf(lab.allHosts);
    await copyFile(backup(), live);
    for (const rest of ['-wal', '-shm']) await rm(`${live}${rest}`, { force: true });
    await service.restart();
    expect(await client.get('/v1/freeze')).toMatchObject({ frozen: true });
    const { cause, unresolved } = await comparison(client);
    expect([cause, codesOf(unresolved)]).toEqual(['hosts', ['restore_cannot_know']]);
    expect(await client.job(unfinished)).toMatchObject({ state: 'cancelled', finding: { code: 'job_from_backup' } });
    expect(differences(before, await treesOf(lab.allHosts))).toEqual([]);
    await release(client);
  });

  it('loses no revocation: the first job of the cluster adds to the existing list (invariant 27)', async () => {
    const { lab } = world();
    done(await revoke(duo, 2));
    expect(await tried(lab.host('duo-1'), STOLEN)).toEqual(REFUSED);
    expect(await tried(lab.host('duo-2'), NODE_DATABASE)).toEqual(REFUSED);
    expect(await tried(lab.host('pair-1'), NODE_DATABASE, 'pair')).toBe('accepted\n');
  });

  it('allows changes to the other cluster too, which keeps its vote', async () => {
    const { client, lab } = world();
    // The previous test restarted qnetd, so the vote may still be on its way back.
    await until('pair has its vote', async () => (await client.vote(pair)).state === 'ok', {
      withinMs: 90_000,
      everyMs: 500,
    });
    done(await revoke(pair, 1));
    expect(await tried(lab.host('pair-1'), NODE_DATABASE, 'pair')).toEqual(REFUSED);
  });
});
