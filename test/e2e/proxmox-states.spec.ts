import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import { beforeAll, expect, it } from 'vitest';
import { User } from '../cli/user.ts';
import { haStateOn, startHa, type HaState } from '../lab/ha.ts';
import { expectAdvice, hostCommandIn, runQuoted } from './advice.ts';
import type { Finding, JobView } from './client.ts';
import { beginWith, cancelledAt, PAUSABLE } from './job-moments.ts';
import { codesOf, describeWorld, stepsOf } from './world.ts';

const LOCK = '/etc/pve/priv/lock/file-corosync_conf';
const STATUS = '/etc/pve/ha/manager_status';
const LOG = '/etc/pve/ha/log';
const PATIENCE = { timeout: 60_000, interval: 500 };
const THOROUGH = { tags: 'thorough' };
const DISARM = { disarmHa: true };

/** `ha-manager status` on a busy host. */
const SLOW_HA_MANAGER = '#!/bin/sh\n[ "$1" != status ] || sleep 6\nexec /usr/sbin/ha-manager "$@"\n';

interface Plan {
  readonly allowed: boolean;
  readonly findings: readonly Finding[];
  readonly steps: readonly { readonly name: string }[];
}

// The key of this user is not in /etc/pve.
describeWorld('Proxmox VE with HA, a lock or a stopped pve-cluster', { ...PAUSABLE, user: 'umpire' }, (world) => {
  let clusterId = '';

  const nodes = () => world().lab.cluster('pve').nodes;
  const first = () => world().lab.host('pve-1');
  const onAll = (line: string) => Promise.all(nodes().map((node) => node.run(line)));
  const planOf = (kind: string, options = {}) =>
    world().client.post<Plan>('/v1/jobs', { kind, clusterId, options, dryRun: true });
  const kind = async () => (await world().client.get(`/v1/clusters/${clusterId}`))['kind'];
  const expectDone = async (jobKind: string, options = {}): Promise<JobView> => {
    const job = await world().client.run({ kind: jobKind, clusterId, options });
    expect(job.state, stepsOf(job)).toBe('done');
    return job;
  };
  const untilAllowed = (jobKind: string) =>
    expect.poll(() => planOf(jobKind), PATIENCE).toMatchObject({ allowed: true });
  const untilHaIs = (state: HaState) => expect.poll(() => haStateOn(first()), PATIENCE).toBe(state);
  /** HA is disarmed before corosync.conf changes, and armed after so many changes. No timer or mark is left. */
  const expectDisarmedFor = async <T>(changes: number, work: () => Promise<T>): Promise<T> => {
    const { stdout } = await first().run(`rm -f ${LOG}; corosync-cmapctl -g totem.config_version | sed 's/.* = //'`);
    const version = Number(stdout);
    const result = await work();
    expect(await first().readFile(LOG)).toBe(`disarming ${version}\ndisarmed ${version}\narmed ${version + changes}\n`);
    for (const listing of await onAll('ls /etc/pve; systemctl list-units --all'))
      expect(listing.stdout).not.toContain('umpire-arm-ha');
    return result;
  };

  beforeAll(async () => {
    await world().inventory.prepareArbiter();
    clusterId = await world().inventory.register('pve');
    for (const node of nodes()) await node.writeFile('/usr/local/sbin/ha-manager', SLOW_HA_MANAGER, 0o755);
  });

  it('is not warned about HA if it has none', async () => {
    expect(codesOf((await planOf('onboard')).findings).filter((code) => code.startsWith('ha_'))).toEqual([]);
  });

  it('is not disarmed while the state of HA is unknown', async () => {
    await first().run(`mkdir -p /etc/pve/ha && echo '{"timest' >${STATUS}`);
    const refused = await planOf('onboard', DISARM);
    const accepted = await planOf('onboard', { disarmHa: false });
    await first().run(`rm ${STATUS}`);
    expectAdvice(refused.findings, { ha_state_unknown: /disarmHa=false/ });
    expect([refused.allowed, accepted.allowed, codesOf(accepted.findings)]).toEqual([
      false,
      true,
      expect.arrayContaining(['ha_stays_armed']),
    ]);
  });

  it('is not changed under a live lock, but takes over an expired one, and has HA disarmed on request', async () => {
    await startHa(nodes());
    await first().run(`mkdir ${LOCK}`);
    expectAdvice((await planOf('onboard')).findings, { config_being_edited: /file-corosync_conf/ });
    await first().run('echo 121 >/etc/pve/.age-locks');
    expect(await planOf('onboard')).toMatchObject({ allowed: true });
    const job = await expectDisarmedFor(1, () => expectDone('onboard', DISARM));
    expect(codesOf(job.findings)).toContain('ha_disarmed_meanwhile');
    const locks = async () => (await first().run('ls /etc/pve/priv/lock')).stdout;
    await expect.poll(locks, { timeout: 30_000 }).toBe('ha_agent_pve-1_lock\nha_agent_pve-2_lock\n');
  });

  it('names a stopped pve-cluster as the cause everywhere, and stays Proxmox VE', THOROUGH, async () => {
    const { client, inventory, lab } = world();
    const privateKey = await readFile(lab.privateKey, 'utf8');
    const root = await client.post<{ id: string }>('/v1/ssh-credentials', { name: 'root', user: 'root', privateKey });
    const discover = async (credentialId: string): Promise<Finding[]> => {
      const { address, fingerprint } = first();
      const asked = { customerId: inventory.customerId, address, credentialId, hostKeys: [fingerprint] };
      return (await client.ask<{ findings: Finding[] }>('POST', '/v1/clusters/discovery', asked)).body.findings;
    };
    await onAll('systemctl stop pve-cluster');
    try {
      const refusal = await client.ask<Plan>('POST', '/v1/jobs', { kind: 'reconcile', clusterId });
      expect([refusal.status, await kind()]).toEqual([409, 'pve']);
      for (const jobKind of ['rotate', 'offboard'])
        expect(codesOf((await planOf(jobKind)).findings)).toEqual(['pve_cluster_stopped', 'pve_cluster_stopped']);
      expectAdvice(await discover(inventory.credentialId), { pve_cluster_stopped: /systemctl start pve-cluster/ });
      expectAdvice(await discover(root.id), { ssh_authentication_failed: /systemctl start pve-cluster/ });
      expect(JSON.stringify(await client.post(`/v1/clusters/${clusterId}/conformance`))).toContain(
        'pve-cluster is not running',
      );
      for (const finding of refusal.body.findings) await runQuoted(lab, finding);
      await untilAllowed('rotate');
    } finally {
      await onAll('systemctl start pve-cluster');
    }
  });

  it(
    'gets its record back after an earlier version took it for plain corosync, and wrote the local file',
    THOROUGH,
    async () => {
      const { service } = world();
      await service.kill();
      const database = new Sqlite(join(service.dataDirectory, 'umpire.sqlite'));
      database.exec("UPDATE clusters SET kind = 'corosync'");
      database.close();
      await service.restart();
      await onAll("sed -i -E 's/(config_version: ).*/\\150/' /etc/corosync/corosync.conf");
      await first().run('corosync-cfgtool -R');
      const finding = expectAdvice((await planOf('reconcile')).findings, { pve_not_in_step: /edited directly/ });
      await first().run(hostCommandIn(finding) ?? '');
      await untilAllowed('reconcile');
      await expectDone('reconcile');
      expect(await kind()).toBe('pve');
    },
  );

  it('starts no job that would leave out the disarming of HA that was confirmed (invariant 36)', async () => {
    const { client } = world();
    using user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token });
    const asking = user.type('offboard', 'pve', '--option', 'disarmHa=true');
    await asking.answer(/\[y\/N/, 'd');
    await asking.says(/Disarm/);
    await first().run('ha-manager crm-command disarm-ha freeze');
    await untilHaIs('disarmed');
    await asking.answer(/\[y\/N[^]*\[y\/N/, 'y');
    expect(await asking.ended()).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('No longer in it: step disarm-ha on pve'),
    });

    await first().run('ha-manager crm-command arm-ha');
    await untilHaIs('armed');
    expect(codesOf((await planOf('offboard', DISARM)).findings)).toContain('ha_disarmed_meanwhile');
    expect(
      (await expectDisarmedFor(1, () => user.run('offboard', 'pve', '--option', 'disarmHa=true', '--yes'))).exitCode,
    ).toBe(0);
  });

  it('has HA armed again after a cancelled job has restored corosync.conf', THOROUGH, async () => {
    const job = await expectDisarmedFor(2, () =>
      cancelledAt(world(), { kind: 'onboard', clusterId, options: DISARM }, 'await-config'),
    );
    expect(job.state, stepsOf(job)).toBe('cancelled');
  });

  it('keeps HA disarmed if an administrator disarms it after the plan was made', THOROUGH, async () => {
    const id = await beginWith(world(), { kind: 'onboard', clusterId, options: DISARM }, 'request-key', async () => {
      await first().run('ha-manager crm-command disarm-ha ignore');
      await untilHaIs('disarmed');
    });
    const job = await world().client.jobEnd(id);
    expect(job.state, stepsOf(job)).toBe('done');
    expect(stepsOf(job)).toContain(' arm-ha pve done');
    expect(await haStateOn(first())).toBe('disarmed');
  });
});
