import { copyFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Conformance } from '../../client/umpire.ts';
import { IN_A_SHELL, User } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import type { JobView } from './client.ts';
import { differences, treesOf } from './refusal.ts';
import { untilVoted } from './arbiter-life.ts';
import { comparison, copyDatabase, release, restoreCopy, toDo } from './restoring.ts';
import { TOKEN } from './service.ts';
import { handshakeOf } from './shown-certificates.ts';
import { StepPauses } from './step-pauses.ts';
import { codesOf, describeWorld, stepsOf, watched } from './world.ts';

const THOROUGH = { tags: 'thorough' };
const NODE_DATABASE = '/etc/corosync/qdevice/net/nssdb';
const STOLEN = '/root/stolen';
const QNETD_HOME = '/etc/corosync/qnetd';
const SNAPSHOT = '/root/snapshot';
/** Marked as intended, so that the next job need not wait a minute. */
const RESTART = 'systemctl restart corosync-qnetd; systemctl show -p MainPID --value corosync-qnetd >/run/umpire/qnetd';
const GATEWAYS = '198.51.100.0/24';
const REFUSED = expect.stringContaining('REVOKED_CERT_ALERT') as string;

const pauses = new StepPauses();
const PAUSING = { main: new URL('./timely-service.ts', import.meta.url).pathname, listener: pauses.listener };

/** An empty setting has its default. */
const WITH_BACKUPS = { ...PAUSING, env: { UMPIRE_BACKUP_DIR: '' } };

describeWorld('A restored backup', WITH_BACKUPS, (world) => {
  let duo = '';
  let pair = '';
  /** A job that is under way while the backup is made. */
  let unfinished = '';

  const backup = (): string => join(world().service.dataDirectory, 'backup.sqlite');
  const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');
  const tried = (node: LabHost, database: string, cluster = 'duo'): Promise<string> =>
    handshakeOf(world().lab, node, cluster, database);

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
    await lab.arbiter.run(RESTART);
    return client.jobEnd(id, { timeoutMs: 200_000 });
  };

  it('is taken while the service is running a job', async () => {
    const { client, inventory, service } = world();
    done(await inventory.prepareArbiter());
    [duo, pair] = [await inventory.register('duo'), await inventory.register('pair')];
    for (const job of await Promise.all([inventory.onboard(duo), inventory.onboard(pair)])) done(job);
    await world().lab.arbiter.run(`cp -a ${QNETD_HOME} ${SNAPSHOT}`);
    pauses.set(service, 'issue-certificate');
    unfinished = (await client.post<JobView>('/v1/jobs', { kind: 'rotate', clusterId: pair })).id;
    await expect.poll(() => pauses.isPaused, { timeout: 60_000 }).toBe(true);
    await copyDatabase(service, 'backup');
    pauses.set(service, null);
    done(await client.jobEnd(unfinished));
  });

  it('lacks a revocation, and the jobs before it', async () => {
    const { client, lab } = world();
    const thief = lab.host('duo-1');
    await thief.run(`cp -rL ${NODE_DATABASE} ${STOLEN}`);
    for (const clusterId of [duo, pair, duo, pair]) done(await client.run({ kind: 'verify', clusterId }));
    expect(await tried(thief, STOLEN)).toBe('accepted');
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

  it('of the arbiter gets its revocations back without a person (invariant 43)', async () => {
    const { client, inventory, lab } = world();
    const thief = lab.host('duo-1');
    const failedChecks = async (): Promise<string[]> => {
      const { checks } = await client.checked<Conformance>('arbiters', inventory.arbiterId);
      return checks.filter(({ result }) => result === 'failed').map(({ code }) => code);
    };
    // Otherwise the repair could come before the test has seen the fault.
    await client.post('/v1/freeze', { reason: 'a test' });
    await lab.arbiter.run(`rm -r ${QNETD_HOME} && cp -a ${SNAPSHOT} ${QNETD_HOME}; ${RESTART}`);
    expect(await tried(thief, STOLEN)).toBe('accepted');
    const whileFrozen = await failedChecks();
    await release(client);
    await expect.poll(() => tried(thief, STOLEN), { timeout: 100_000, interval: 1_000 }).toMatch(/_ALERT/);
    expect(whileFrozen).toContain('revocations_in_force');
    expect(await failedChecks()).not.toContain('revocations_in_force');
    expect((await lab.arbiter.run(`crlutil -L -n 'QNet CA' -d sql:${QNETD_HOME}/nssdb`)).stdout).toContain('Entry 1');
    expect(await tried(lab.host('duo-2'), NODE_DATABASE)).toBe('accepted');
  });

  it('is named when the database is gone, and brings the clusters back with their votes (invariant 49)', async () => {
    const { client, service } = world();
    await client.post('/v1/backups');
    await service.kill();
    for (const rest of ['', '-wal', '-shm'])
      await rm(join(service.dataDirectory, `umpire.sqlite${rest}`), { force: true });
    await expect(service.restart()).rejects.toThrow('the service ended');
    await expect.poll(() => service.log).toContain('To start afresh');
    using user = new User({}, IN_A_SHELL);
    expect(await user.run(/^To restore.*\n(.*)/m.exec(service.log)?.[1] ?? 'false')).toMatchObject({ exitCode: 0 });
    await service.restart();
    await comparison(client);
    await release(client);
    await expect.poll(async () => (await client.vote(pair)).state, { timeout: 90_000, interval: 500 }).toBe('ok');
  });

  it(
    'loses no revocation: the first job of the cluster adds to the existing list (invariant 27)',
    THOROUGH,
    async () => {
      const { lab } = world();
      // The repair has also distrusted the stolen certificate. qnetd would refuse it for that, whatever the list says.
      const database = `-d sql:${QNETD_HOME}/nssdb`;
      const distrusted = `certutil -L ${database} | sed -n 's/ *p,, *$//p'`;
      await lab.arbiter.run(`certutil -D ${database} -n "$(${distrusted})"`);
      done(await revoke(duo, 2));
      expect(await tried(lab.host('duo-1'), STOLEN)).toEqual(REFUSED);
      expect(await tried(lab.host('duo-2'), NODE_DATABASE)).toEqual(REFUSED);
      expect(await tried(lab.host('pair-1'), NODE_DATABASE, 'pair')).toBe('accepted');
    },
  );

  it('allows changes to the other cluster too, which keeps its vote', THOROUGH, async () => {
    const { client, lab } = world();
    // The previous test restarted qnetd, so the vote may still be on its way back.
    await until('pair has its vote', async () => (await client.vote(pair)).state === 'ok', {
      withinMs: 90_000,
      everyMs: 500,
    });
    done(await revoke(pair, 1));
    expect(await tried(lab.host('pair-1'), NODE_DATABASE, 'pair')).toEqual(REFUSED);
  });

  it(
    'adopts a firewall that is newer than the backup, with the addresses that a person has admitted',
    THOROUGH,
    async () => {
      const { client, service, inventory } = world();
      const { arbiterId } = inventory;
      for (const clusterId of [duo, pair]) {
        // The revocations have just restarted qnetd, and left nodes without a valid certificate.
        const plan = () => client.post('/v1/jobs', { kind: 'reconcile', clusterId, dryRun: true });
        await expect.poll(plan, { timeout: 120_000, interval: 2_000 }).toMatchObject({ allowed: true });
        done(await client.run({ kind: 'reconcile', clusterId }));
      }
      await copyDatabase(service, 'open');
      done(await client.run({ kind: 'firewall', arbiterId, options: { admit: [GATEWAYS] } }));
      expect(toDo(await restoreCopy(service, 'open'))).toEqual([]);
      expect(await client.get(`/v1/arbiters/${arbiterId}`)).toMatchObject({
        instances: [{ firewalled: true, admit: [GATEWAYS] }],
      });
      await release(client);
    },
  );

  it('survives the loss of its key file with every vote and its history, and rotates again', THOROUGH, async () => {
    const { client, service, lab } = world();
    using user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN, UMPIRE_DATA: service.dataDirectory });
    const umpire = async (...args: string[]): Promise<string> => {
      const { exitCode, out, err } = await user.run(...args, '--yes');
      expect(exitCode, `umpire ${args.join(' ')}\n${out}${err}`).toBe(0);
      return out;
    };
    const loseKey = async (): Promise<void> => {
      await service.kill();
      await rm(join(service.dataDirectory, 'kek'));
      await umpire('lost-key', 'reset');
      await service.restart();
      expect(await umpire('lost-key', 'authorize', '--identity', lab.privateKey)).toContain('5 of 5 hosts');
    };
    await untilVoted(lab.clusters.flatMap(({ nodes }) => nodes));
    await umpire('audit', 'verify');
    const { record } = await watched(world(), ['duo', 'pair'], async () => {
      await loseKey();
      // The first time, the lost SSH key was one that the user had supplied. Now it is a generated one.
      await loseKey();
      expect(await umpire('lost-key', 'rollover')).toContain('Every qnetd has a CA that can issue certificates.');
      done(await client.run({ kind: 'rotate', clusterId: duo }));
    });
    expect(record.withoutDeviceVote()).toEqual([]);
    for (const host of lab.allHosts)
      expect((await host.readFile('/root/.ssh/authorized_keys')).match(/ umpire-[\da-f-]{36}$/gm)).toHaveLength(1);
    expect(await client.job(unfinished)).toMatchObject({ kind: 'rotate' });
    expect(await umpire('audit', 'verify')).toMatch(/Nothing was rewritten[^]*Another key[^]*The audit log is intact/);
  });
});
