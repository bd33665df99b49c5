import { beforeAll, expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import { haStateOn, startHa } from '../lab/ha.ts';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import { expectAdvice, RECONCILE, runQuoted, untilAdvised } from './advice.ts';
import type { Finding, JobView } from './client.ts';
import { CONF } from './hand-edits.ts';
import { beginWith, PAUSABLE } from './job-moments.ts';
import { hasNoTimers, hasTimer, makeTimersDue, restoreAll, restoreNow } from './left-alone.ts';
import { LivingCluster, onAll } from './life/living-cluster.ts';
import { pausing } from './node-moments.ts';
import { codesOf, describeWorld, stepsOf } from './world.ts';

const MASTER = '/etc/pve/corosync.conf';
const THOROUGH = { tags: 'thorough' };
const PATIENCE = { timeout: 180_000, interval: 500 };
/**
 * A job that loses a node needs up to 215 s to freeze: 50 s to give up its step, six undo attempts that each wait 15 s for a lock
 * and 10 s for a connection, and 15 s between them.
 */
const JOB_MS = 360_000;

const untilExited = (node: LabHost): Promise<void> => {
  const line = 'journalctl -b -u corosync | grep -q "Received config version"';
  const hasExited = async () => (await node.run(line, { allowFailure: true })).exitCode === 0;
  return until(`corosync on ${node.name} has exited`, hasExited, { withinMs: 120_000, everyMs: 500 });
};

const untilDown = async (node: LabHost): Promise<void> => {
  const state = () => node.run('systemctl is-active corosync', { allowFailure: true });
  const isDown = async () => /^(failed|inactive)$/m.test((await state()).stdout);
  await until(`corosync on ${node.name} stays down`, isDown, { withinMs: 120_000, everyMs: 500 });
};

describeWorld('Power cuts during a change of corosync.conf', PAUSABLE, (world) => {
  const ids = { pve: '', duo: '' };
  const nodesOf = (name: keyof typeof ids) => world().lab.cluster(name).nodes as [LabHost, LabHost];
  const request = (kind: string, options = {}) =>
    world().client.post<JobView>('/v1/jobs', { kind, clusterId: ids.pve, options });
  const expectEnd = async (id: string, state: JobView['state']): Promise<JobView> => {
    const job = await world().client.jobEnd(id, { timeoutMs: JOB_MS });
    expect(job.state, stepsOf(job)).toBe(state);
    return job;
  };
  const expectHealthy = (clusterId: string) =>
    expect.poll(() => world().client.vote(clusterId), PATIENCE).toMatchObject({ state: 'ok' });
  const planOf = async (kind: string, clusterId: string): Promise<Finding[]> =>
    (await world().client.post<{ findings: Finding[] }>('/v1/jobs', { kind, clusterId, dryRun: true })).findings;

  /** The service dies once corosync.conf is written. @returns what starts it again, and expects the job to be undone */
  const abandonOffboarding = async (): Promise<() => Promise<unknown>> => {
    const { service } = world();
    const offboarding = { kind: 'offboard', clusterId: ids.pve, options: { disarmHa: true } };
    const id = await beginWith(world(), offboarding, 'await-config', () => service.kill());
    return () => service.restart().then(() => expectEnd(id, 'undone'));
  };

  const onboard = async (name: keyof typeof ids): Promise<void> => {
    const { inventory, lab } = world();
    await new LivingCluster(lab, name).begin(2);
    ids[name] = await inventory.register(name);
    await expectEnd((await inventory.onboard(ids[name])).id, 'done');
  };

  beforeAll(async () => {
    await world().inventory.prepareArbiter();
    await onboard('pve');
  });

  it(
    'Proxmox VE restores a file that corosync never loaded under a higher version, so that all copies agree',
    THOROUGH,
    async () => {
      const [first, second] = nodesOf('pve');
      await first.writeFile(
        '/usr/local/sbin/corosync-cfgtool',
        '#!/bin/sh\n[ "$1" != -R ] && exec /usr/sbin/corosync-cfgtool "$@"\n',
        0o755,
      );
      const comeBack = await abandonOffboarding();
      await first.run('rm /usr/local/sbin/corosync-cfgtool');
      await restoreAll([first, second]);
      const copies = await Promise.all([first.readFile(MASTER), first.readFile(CONF), second.readFile(CONF)]);
      const isClean = await hasNoTimers([first, second]);
      await comeBack();
      expect(new Set(copies).size, copies.join('')).toBe(1);
      expect([copies[0].includes('device {'), isClean]).toEqual([true, true]);
    },
  );

  it(
    'Proxmox VE gets no new file if a node fails while the write waits for the lock (invariant 4)',
    THOROUGH,
    async () => {
      const [first, second] = nodesOf('pve');
      const before = await first.readFile(MASTER);
      const beforeTheLock = await pausing(first, 'mkdir', '*file-corosync_conf');
      const { id } = await request('offboard');
      await beforeTheLock(() => second.powerOff());
      await expectEnd(id, 'frozen');
      expect.soft(await first.readFile(MASTER)).toBe(before);
      await second.powerOn();
      await untilFormed([first, second]);
      await world().client.post(`/v1/jobs/${id}/retry`);
      await expectEnd(id, 'undone');
      await expectHealthy(ids.pve);
    },
  );

  it('a Proxmox VE node that missed the new file is brought back by a retry of the frozen job', THOROUGH, async () => {
    const { client } = world();
    const [first, second] = nodesOf('pve');
    const beforeTheRename = await pausing(first, 'mv', `*${MASTER}`);
    const { id } = await request('offboard');
    await beforeTheRename(() => second.powerOff());
    await expectEnd(id, 'frozen');
    await second.powerOn();
    await untilExited(second);
    await untilAdvised(async () => (await client.vote(ids.pve)).findings, {
      corosync_down: /has version \d+ .* Run "umpire retry /,
    });
    await client.post(`/v1/jobs/${id}/retry`);
    await expectEnd(id, 'undone');
    await expectHealthy(ids.pve);
  });

  it(
    'a plain node that missed an edit is brought back by a reconcile job, unless its own file was edited (invariant 12)',
    THOROUGH,
    async () => {
      const { client, lab } = world();
      const [first, second] = nodesOf('duo');
      const missEdit = async (version: number): Promise<void> => {
        await second.run('systemctl stop corosync; journalctl --rotate --vacuum-time=1s');
        await first.run(`sed -i 's/config_version: .*/config_version: ${version}/' ${CONF} && corosync-cfgtool -R`);
        await second.run('systemctl reset-failed; systemctl start corosync', { allowFailure: true });
        await untilExited(second);
      };

      await onboard('duo');
      await missEdit(10);
      const obstacles = await planOf('rotate', ids.duo);
      expectAdvice(obstacles, { config_outdated: RECONCILE });
      expect(codesOf(obstacles)).not.toContain('versions_differ');
      const job = await client.run({ kind: 'reconcile', clusterId: ids.duo });
      expect(job.state, stepsOf(job)).toBe('done');
      expectAdvice(job.findings, { node_rejoins: /only brings the node back/ });
      await expectHealthy(ids.duo);

      await missEdit(11);
      await untilDown(second);
      await second.run(`sed -i 's/config_version: .*/config_version: 12/' ${CONF}`);
      const refusal = expectAdvice(await planOf('reconcile', ids.duo), { node_cannot_rejoin: /edited since.* copy/ });
      await second.writeFile(CONF, await first.readFile(CONF));
      await runQuoted(lab, refusal);
      await untilFormed([first, second]);
    },
  );

  it('Proxmox VE restores its file and arms HA without the service, after a stop of pve-cluster and a power cut (invariant 14)', async () => {
    const nodes = nodesOf('pve');
    await startHa(nodes);
    await abandonOffboarding();
    expect([await haStateOn(nodes[0]), await nodes[0].readFile(CONF)]).toEqual([
      'disarmed',
      expect.not.stringContaining('device {'),
    ]);
    for (const node of nodes)
      expect((await node.run("systemctl is-active 'umpire-arm-ha-*.timer'")).stdout).toBe('active\n');
    await onAll(nodes, 'systemctl stop pve-cluster');
    for (const node of nodes) await restoreNow(node);
    expect.soft(await Promise.all(nodes.map(hasTimer)), 'a missing file is not an edit').toEqual([true, true]);

    await Promise.all(nodes.map(makeTimersDue));
    await Promise.all(nodes.map((node) => node.powerOff()));
    await Promise.all(nodes.map((node) => node.powerOn()));
    await expect.poll(() => hasNoTimers(nodes), { ...PATIENCE, interval: 2_000 }).toBe(true);
    await expect.poll(() => haStateOn(nodes[0]), PATIENCE).toBe('armed');
    for (const node of nodes) expect((await node.run('corosync-quorumtool -s')).stdout).toMatch(/Total votes: +3/);
  });
});
