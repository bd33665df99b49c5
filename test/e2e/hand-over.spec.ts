import { until } from '../lab/waiting.ts';
import { setUpStockDevice } from './life/events.ts';
import { clientsOf, OWN, SHARED } from './two-qnetds.ts';
import { beforeAll, expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import { Sampler } from '../lab/sampler.ts';
import { prepareStockArbiter, setUpByStockFlow } from '../lab/stock-flow.ts';
import type { JobView } from './client.ts';
import { holdReload } from './held-command.ts';
import { LivingCluster } from './life/living-cluster.ts';
import { Operator } from './life/operator.ts';
import { configsAt, describeWorld, differencesSince, stepsOf, treesAt } from './world.ts';

const DYING_MAIN = new URL('./dying-service.ts', import.meta.url).pathname;

/* Every case tries to adopt a stock device, which changes the most: qnetd, CA, database and corosync.conf. */
describeWorld('A hand-over that goes wrong', { isolation: 'per-customer', main: DYING_MAIN }, (world) => {
  let cluster: LivingCluster;
  let operator: Operator;
  let neighbour: Sampler;
  let adoption: JobView;
  const adopt = (options = {}): Promise<JobView> => operator.begin('reconcile', options);
  const clients = async (port: number): Promise<number> =>
    (await clientsOf(world().lab.arbiter, port)).filter((address) =>
      cluster.nodes.some((node) => node.address === address),
    ).length;
  const expectClients = (port: number, count: number, timeout = 60_000): Promise<void> =>
    expect.poll(() => clients(port), { timeout, interval: 500 }).toBe(count);

  /** Holds the reload, which happens while no device runs, until `meanwhile` is done. Then it fails. */
  const inTheGap = async (meanwhile: () => Promise<unknown>): Promise<string> => {
    const reload = await holdReload(cluster.first);
    const { id } = await adopt();
    await reload.reached();
    await meanwhile();
    await reload.fail();
    return id;
  };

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

  it('is undone by another hand-over, exactly and without losing the vote (invariants 1, 9)', async () => {
    const { lab, service } = world();
    const [trees, configs] = [await treesAt(lab, 'duo'), await configsAt(lab, 'duo')];
    await service.restart({ FAIL_AT: 'record-onboarding *' });
    const { gaps } = await operator.watch(() => operator.run('reconcile'), 'undone');
    await service.restart();
    expect(gaps).toEqual([]);
    expect(await differencesSince(lab, 'duo', trees)).toEqual([]);
    expect(await configsAt(lab, 'duo')).toEqual(configs);
    expect(await clients(SHARED)).toBe(2);
  });

  it('leaves the survivor quorate if a node dies while no device runs (invariant 1)', async () => {
    const { client } = world();
    const sampler = new Sampler([{ ...cluster.labCluster, nodes: [cluster.first] }]);
    await sampler.start();
    const id = await inTheGap(() => cluster.last.host.powerOff());
    await untilFormed([cluster.first]);
    await cluster.last.host.powerOn();
    await cluster.formed();
    expect((await sampler.stop()).inquorate()).toEqual([]);
    if ((await client.jobEnd(id)).state === 'frozen') await client.post(`/v1/jobs/${id}/retry`);
    const job = await client.jobEnd(id);
    expect(job.state, stepsOf(job)).toBe('undone');
    await expectClients(SHARED, 2);
  });

  it('is taken back by the nodes if the service never confirms it, and two qnetds never vote at once (invariants 1, 14)', async () => {
    const { client, service } = world();
    await service.restart({ DIE_AT: 'effected hand-over *' });
    await operator.watch(async () => {
      const { id } = await adopt({ restoreAfterSeconds: 60 });
      await service.died();
      expect(await clients(OWN)).toBe(2);
      await until('the first device is back', async () => (await clients(SHARED)) > 0, {
        withinMs: 240_000,
        everyMs: 500,
      });
      expect(await clients(OWN)).toBe(0);
      await expectClients(SHARED, 2);
      await service.restart();
      return client.jobEnd(id);
    }, 'undone');
    await expectClients(SHARED, 2);
  });

  it('has each node start its device again if the service dies while none runs, and is finished later (invariants 1, 8)', async () => {
    const { client, service } = world();
    const { job, gaps } = await operator.watch(async () => {
      const id = await inTheGap(() => service.kill());
      await expectClients(SHARED, 0);
      await expectClients(SHARED, 2);
      await service.restart();
      return client.jobEnd(id);
    });
    adoption = job;
    console.log(`without the vote for ${gaps.map(({ start, end }) => end - start).join(', ')} ms`);
    expect(gaps).toHaveLength(2);
    await operator.expectHealthy();
  });

  it('never costs another cluster of the stock qnetd its vote, or its CA', async () => {
    expect((await neighbour.stop()).withoutDeviceVote()).toEqual([]);
    expect((await world().lab.arbiter.run('ls /etc/corosync/qnetd/nssdb')).stdout).toContain('key4.db');
  });

  it('leaves the stock qnetd running until its last cluster is adopted: stock_qnetd_kept', async () => {
    const { client, inventory, lab } = world();
    expect(adoption.steps.at(-1)?.finding?.code).toBe('stock_qnetd_kept');
    const clusterId = await inventory.register('other');
    const job = await client.run({ kind: 'reconcile', clusterId });
    expect(job.state, stepsOf(job)).toBe('done');
    expect(await client.vote(clusterId)).toMatchObject({ state: 'ok' });
    expect((await lab.arbiter.run('systemctl is-active corosync-qnetd; ls /etc/corosync/qnetd')).stdout).toBe(
      'inactive\n',
    );
  });
});
