import { EVENTS, removeDevice, setUpStockDevice } from './life/events.ts';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { Sampler } from '../lab/sampler.ts';
import { prepareStockArbiter } from '../lab/stock-flow.ts';
import type { JobView } from './client.ts';
import { LivingCluster } from './life/living-cluster.ts';
import { Operator } from './life/operator.ts';
import { OWN } from './two-qnetds.ts';
import { describeWorld, stepsOf } from './world.ts';

describeWorld('A cluster that changes', { isolation: 'per-customer' }, (world) => {
  let cluster: LivingCluster;
  let operator: Operator;
  const namesOf = (job: JobView): string[] => job.steps.map(({ name }) => name);
  const certificates = async (state: string): Promise<number> => {
    const { items } = await world().client.get<{ items: { state: string }[] }>(
      `/v1/clusters/${operator.id}/certificates`,
    );
    return items.filter((certificate) => certificate.state === state).length;
  };

  beforeAll(async () => {
    cluster = new LivingCluster(world().lab, 'life');
    operator = new Operator(world(), cluster);
    await Promise.all([cluster.begin(2), prepareStockArbiter(world().lab)]);
    await setUpStockDevice(cluster);
    await operator.register();
    expect((await world().inventory.prepareArbiter()).state).toBe('done');
  });
  afterEach(() => operator.expectHealthy());

  it('is adopted with its stock device, and the stock qnetd ends (invariants 1, 13)', async () => {
    const { arbiter } = world().lab;
    const before = await cluster.config();
    expect((await operator.refusal('onboard'))[0]?.message).toContain('"umpire reconcile"');
    await operator.reconcile();
    expect(await cluster.config()).toBe(
      before
        .replace('tls: on', 'tls: required')
        .replace(/ *tie_breaker/, `      port: ${OWN}\n$&`)
        .replace('version: 4', 'version: 5'),
    );
    expect((await arbiter.run('systemctl is-active corosync-qnetd; find /etc/corosync -name key4.db')).stdout).toBe(
      'inactive\n/etc/corosync/qnetd/nssdb.before-umpire/key4.db\n',
    );
    expect((await cluster.first.run('find /etc/corosync/qdevice -name "*.p12"')).stdout).toBe('');
  });

  it('is not touched while it is healthy', async () => {
    const before = await cluster.first.treeHash();
    expect(await operator.reconcile()).toMatchObject({ steps: [], findings: [{ code: 'nothing_to_do' }] });
    expect(await cluster.first.treeHash()).toBe(before);
  });

  it('gets lms for a third node, whose host key a person has to confirm (invariants 1, 7)', async () => {
    await EVENTS.join.happen(operator, cluster.last);
    expect(operator.followed).toEqual(['host_key_unconfirmed', 'switches_to_lms']);
    expect(await certificates('installed')).toBe(3);
  });

  it('takes a dead node of three off its list, and revokes its certificate (invariants 1, 27)', async () => {
    const dead = cluster.last;
    await EVENTS.die.happen(operator, dead);
    expect(await cluster.config()).not.toContain(dead.address);
    expect(await certificates('revoked')).toBe(1);
  });

  it('replaces a dead node of two while the other keeps quorum throughout (invariants 1, 4)', async () => {
    const { last: dead, spare } = cluster;
    await cluster.powerOff(dead);
    const sampler = new Sampler([{ ...cluster.labCluster, nodes: cluster.hosts }]);
    await sampler.start();
    const waiting = await operator.run('reconcile', { deadNodes: [dead.host.name] });
    expect(waiting).toMatchObject({ state: 'done', findings: [{ code: 'awaiting_replacement' }] });
    await cluster.remove(dead);
    await cluster.add(spare);
    const job = await operator.run('reconcile', { hostKeys: [spare.fingerprint] });
    expect(job.state, stepsOf(job)).toBe('done');
    const record = await sampler.stop();
    // corosync answers nobody for some seconds while its membership changes.
    record.assertNeverInquorate({ maxGapMs: 10_000, minPerSecond: 4 });
    const isInAJob = (at: number): boolean =>
      [waiting, job].some(({ createdAt, endedAt }) => at >= Date.parse(createdAt) && at <= Date.parse(endedAt ?? ''));
    const gaps = record.withoutDeviceVote().filter(({ start }) => isInAJob(start));
    expect(gaps).toEqual([]);
    await cluster.reinstall(dead);
  });

  it('gives a reinstalled node its device, and leaves the other alone', async () => {
    const pid = async (): Promise<string> => (await cluster.first.run('pidof corosync-qdevice')).stdout;
    const before = await pid();
    await EVENTS.reinstall.happen(operator, cluster.last);
    expect(await pid()).toBe(before);
  });

  it('is found again when the SSH address of a node is gone, without another question about its key', async () => {
    const management = '10.77.1.200';
    await cluster.first.run(`ip addr add ${management}/16 dev eth0`);
    expect((await operator.reconcile({ addresses: [management] })).findings[0]?.message).toContain(
      `now reached at ${management}`,
    );
    await cluster.first.run(`ip addr del ${management}/16 dev eth0`);
    const job = await world().client.run({ kind: 'reconcile', clusterId: operator.id });
    expect(job.state, stepsOf(job)).toBe('done');
    expect(namesOf(job)).not.toContain('hand-over-devices');
    expect((await operator.watch(() => operator.run('rotate', { proof: 'restart' }))).gaps).toEqual([]);
  });

  it('is renamed by following the findings', async () => {
    await EVENTS.rename.happen(operator, cluster.last);
    expect(await certificates('installed')).toBe(2);
  });

  it('gets back a device that another tool removed, or is off-boarded without it', async () => {
    expect(namesOf(await EVENTS['remove by hand'].happen(operator))).toContain('start-qdevice');
    await removeDevice(cluster);
    expect(await operator.run('offboard')).toMatchObject({
      state: 'done',
      findings: [{ code: 'device_already_removed' }, { code: 'key_not_removed' }],
    });
    expect(await certificates('installed')).toBe(0);
    await operator.reconcile();
  });
});
