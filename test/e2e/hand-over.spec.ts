import { apartFromDeviceControl } from './device-control.ts';
import { setUpStockDevice } from './life/events.ts';
import { clientsOf, OWN, SHARED } from './two-qnetds.ts';
import { beforeAll, expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import { Sampler } from '../lab/sampler.ts';
import { prepareStockArbiter, setUpByStockFlow } from '../lab/stock-flow.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import type { JobView } from './client.ts';
import { holdDatabaseSwap, holdEndOfHold } from './held-command.ts';
import { LivingCluster } from './life/living-cluster.ts';
import { Operator } from './life/operator.ts';
import { configsAt, describeWorld, differencesSince, stepsOf, treesAt } from './world.ts';

const DYING_MAIN = new URL('./dying-service.ts', import.meta.url).pathname;
const THOROUGH = { tags: 'thorough' };

/* Every case tries to adopt a stock device, which changes the most: qnetd, CA, database and corosync.conf. */
describeWorld('A hand-over that goes wrong', { isolation: 'per-customer', main: DYING_MAIN }, (world) => {
  let cluster: LivingCluster;
  let operator: Operator;
  let neighbour: Sampler;
  let adoption: JobView;
  const adopt = (): Promise<JobView> => operator.begin('reconcile');
  const clients = async (port: number): Promise<number> =>
    (await clientsOf(world().lab.arbiter, port)).filter((address) =>
      cluster.nodes.some((node) => node.address === address),
    ).length;
  const expectClients = (port: number, count: number, timeout = 60_000): Promise<void> =>
    expect.poll(() => clients(port), { timeout, interval: 500 }).toBe(count);

  const onEachNode = (line: string) => Promise.all(cluster.hosts.map((host) => host.run(line, { allowFailure: true })));

  beforeAll(async () => {
    cluster = new LivingCluster(world().lab, 'duo');
    operator = new Operator(world(), cluster);
    await Promise.all([cluster.begin(2), prepareStockArbiter(world().lab)]);
    await setUpStockDevice(cluster);
    await setUpByStockFlow(world().lab, 'other');
    neighbour = world().lab.sampler(['other']);
    await neighbour.start();
    await operator.register();
    expect((await world().inventory.prepareArbiter()).state).toBe('done');
  });

  it('is undone by another hand-over, exactly and without losing the vote (invariants 1, 9)', THOROUGH, async () => {
    const { lab, service } = world();
    const trees = await treesAt(lab, 'duo');
    const configs = await configsAt(lab, 'duo');
    await service.restart({ FAIL_AT: 'record-onboarding *' });
    const { gaps } = await operator.watch(() => operator.run('reconcile'), 'undone');
    await service.restart();
    expect(gaps).toEqual([]);
    expect(apartFromDeviceControl(await differencesSince(lab, 'duo', trees))).toEqual([]);
    expect(await configsAt(lab, 'duo')).toEqual(configs);
    expect(await clients(SHARED)).toBe(2);
  });

  it('leaves the survivor quorate if a node dies while no device runs (invariant 1)', THOROUGH, async () => {
    const { client } = world();
    const sampler = new Sampler([{ ...cluster.labCluster, nodes: [cluster.first] }]);
    await sampler.start();
    const swap = await holdDatabaseSwap(cluster.last.host);
    const { id } = await adopt();
    await swap.reached();
    await cluster.last.host.powerOff();
    await untilFormed([cluster.first]);
    await expectClients(OWN, 1);
    // A node that is back soon enough is simply released at the second attempt.
    const handOver = async () =>
      (await client.get<JobView>(`/v1/jobs/${id}`)).steps.find(({ name }) => name === 'hand-over-devices');
    await expect.poll(handOver, { timeout: 120_000, interval: 500 }).not.toMatchObject({ state: 'running' });
    await cluster.last.host.powerOn();
    await swap.fail();
    await cluster.formed();
    expect((await sampler.stop()).inquorate(), UNSAFE).toEqual([]);
    if ((await client.jobEnd(id)).state === 'frozen') await client.ask('POST', `/v1/jobs/${id}/retry`);
    const job = await client.jobEnd(id);
    expect(job.state, stepsOf(job)).toBe('undone');
    await expectClients(SHARED, 2);
  });

  it('is given up if a node is too slow, and the old qnetd goes on voting: hand_over_too_slow', THOROUGH, async () => {
    const { host } = cluster.last;
    // The hold asks for the time in this form, and so does the start of a device.
    await host.run('mv /usr/bin/date /root/date');
    await host.writeFile('/usr/bin/date', '#!/bin/sh\n[ "$*" != +%s ] || sleep 1.5\nexec /root/date "$@"\n', 0o755);
    const device = async (): Promise<string> => (await host.run('pidof corosync-qdevice')).stdout;
    const before = await device();
    const { job, gaps } = await operator.watch(() => operator.run('reconcile'), 'undone');
    await host.run('mv /root/date /usr/bin/date');
    expect(gaps).toEqual([]);
    expect(await device()).toBe(before);
    expect(job.finding?.code).toBe('hand_over_too_slow');
    await expectClients(SHARED, 2);
  });

  let interrupted = '';

  it('lets no device start, whatever is restarted, if the service dies while all are held (invariant 32)', async () => {
    const holds = await Promise.all(cluster.hosts.map(holdEndOfHold));
    ({ id: interrupted } = await adopt());
    await Promise.all(holds.map((hold) => hold.reached()));
    await world().service.kill();
    await Promise.all(holds.map((hold) => hold.fail()));
    await cluster.last.host.powerOff();
    await cluster.last.host.powerOn();
    await cluster.first.run('systemctl restart corosync');
    await cluster.formed();
    await onEachNode('systemctl start corosync-qdevice');
    const devices = (await onEachNode('pgrep -x corosync-qdevic')).map(({ stdout }) => stdout);
    expect(devices, UNSAFE).toEqual(['', '']);
    await expectClients(SHARED, 0);
  });

  it('is finished by a person who follows the note on the nodes, also across a reboot (invariant 32)', async () => {
    const notes = (await onEachNode('umpire-device status')).map(({ stdout }) => stdout);
    const number = Math.max(...notes.map((note) => Number(/^number (\d+)$/m.exec(note)?.[1]))) + 1000;
    const follow = (line: RegExp) =>
      Promise.all(
        cluster.hosts.map((host, index) => {
          const command = line.exec(notes[index] ?? '')?.[1] ?? 'false';
          return host.run(command.replace(' N ', ` ${number} `).replace(' M ', ` ${number + 1} `));
        }),
      );
    await follow(/^ +(umpire-device hold .*)$/m);
    await follow(/To finish: +(.*)$/m);
    await expectClients(OWN, 2);
    // corosync.conf still names the old qnetd.
    await cluster.last.host.powerOff();
    await expectClients(OWN, 1);
    await cluster.last.host.powerOn();
    await cluster.formed();
    await expectClients(OWN, 2);
    expect(await clients(SHARED)).toBe(0);
  });

  it('is completed by the service when that returns after all, without losing the vote (invariants 1, 8)', async () => {
    const { client, service } = world();
    const { job, gaps } = await operator.watch(async () => {
      await service.restart();
      return client.jobEnd(interrupted);
    });
    adoption = job;
    expect(gaps).toEqual([]);
    expect((await onEachNode('ls /etc/corosync/qdevice')).map(({ stdout }) => stdout)).toEqual(
      Array(2).fill('net\numpire-number\n'),
    );
    await operator.expectHealthy();
  });

  it('never costs another cluster of the stock qnetd its vote, or its CA', async () => {
    expect((await neighbour.stop()).withoutDeviceVote()).toEqual([]);
    expect((await world().lab.arbiter.run('ls /etc/corosync/qnetd/nssdb')).stdout).toContain('key4.db');
  });

  it('leaves the stock qnetd running until its last cluster is adopted: stock_qnetd_kept', THOROUGH, async () => {
    const { client, inventory, lab } = world();
    expect(adoption.steps.at(-1)?.finding?.code).toBe('stock_qnetd_kept');
    const clusterId = await inventory.register('other');
    const job = await client.run({ kind: 'reconcile', clusterId });
    expect(job.state, stepsOf(job)).toBe('done');
    expect(await client.vote(clusterId)).toMatchObject({ state: 'ok' });
    expect((await lab.arbiter.run('systemctl is-active corosync-qnetd; ls /etc/corosync/qnetd')).stdout).toBe(
      'inactive\nnssdb.before-umpire\n',
    );
  });
});
