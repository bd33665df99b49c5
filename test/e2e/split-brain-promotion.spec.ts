import { expect, it } from 'vitest';
import { ClusterWatch } from '../chaos/cluster-watch.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import { hostOf, type TestsView } from './arbiter-life.ts';
import { Inventory } from './inventory.ts';
import { Service } from './service.ts';
import { describeWorld, stepsOf } from './world.ts';

const SOON = { timeout: 150_000, interval: 500 };
/** Longer than a device takes to find a qnetd that has come back (`connect_timeout`). */
const QUIET_MS = 10_000;

/** A cluster whose arbiter has a standby that is ready. @returns the arbiter's id */
const withStandby = async (lab: Lab, { client }: Service): Promise<string> => {
  const inventory = await Inventory.begin(client, lab, { isolation: 'per-customer' });
  const { arbiterId, credentialId, customerId } = inventory;
  for (const job of [await inventory.prepareArbiter(), await inventory.onboard(await inventory.register('duo'))])
    expect(job.state, stepsOf(job)).toBe('done');
  await client.post('/v1/arbiters', {
    name: 'standby',
    credentialId,
    standbyFor: arbiterId,
    ...hostOf(lab.spareArbiter),
  });
  // The service would do this by itself, but later.
  await client.ask('POST', '/v1/jobs', { kind: 'sync-standby', arbiterId, options: { customerId } });
  await expect
    .poll(() => client.get<TestsView>(`/v1/arbiters/${arbiterId}/tests`), SOON)
    .toMatchObject({ standby: { ready: true } });
  return arbiterId;
};

/** Resolves as soon as the node's corosync.conf names the new host, or its device has ended. */
const changeHasBegun = (node: LabHost, newHost: LabHost): Promise<unknown> =>
  node.run(
    `device=$(systemctl show -p MainPID --value corosync-qdevice)
    while [ -e /proc/$device ] && ! grep -q 'host: ${newHost.address}$' /etc/corosync/corosync.conf; do sleep 0.01; done`,
    { timeoutMs: 300_000 },
  );

describeWorld('A promotion that is interrupted, after which the old arbiter comes back', {}, (world) => {
  /** The arbiter loses power, and the standby is promoted. In the end the second node boots, and the cluster is split. */
  const expectNoSplitBrain = async (
    interrupt: (service: Service, node: LabHost) => Promise<unknown>,
  ): Promise<void> => {
    const { lab } = world();
    await lab.heal();
    await Promise.all(['arbiter', 'spare', 'duo'].map((name) => lab.reset(name)));
    const one = lab.host('duo-1');
    const two = lab.host('duo-2');
    const service = await Service.start();
    try {
      const path = `/v1/arbiters/${await withStandby(lab, service)}/promote-standby`;
      await lab.arbiter.powerOff();
      const interrupted = Promise.all([one, two].map((node) => changeHasBegun(node, lab.spareArbiter))).then(() =>
        interrupt(service, two),
      );
      await expect
        .poll(() => service.client.ask('POST', path, { oldHostIsOff: true, dryRun: true }), SOON)
        .toMatchObject({ body: { allowed: true } });
      await service.client.post(path, { oldHostIsOff: true });
      await interrupted;
      await lab.arbiter.powerOn();
      await two.powerOff();
      await lab.partition([one.name], [two.name]);
      await two.powerOn();
      await using watch = new ClusterWatch([one, two]);
      const views = await watch.untilSplit([one], QUIET_MS);
      expect(views.map(({ members }) => members)).toEqual([[1], [2]]);
      expect([...watch.violations]).toEqual([]);
    } finally {
      await service.stop();
    }
  };

  it('never has two quorate halves if a node loses power (invariant 32)', async () => {
    await expectNoSplitBrain(async (_, node) => {
      await node.powerOff();
      // The job cannot reach it again, and so cannot correct it before the split.
      await world().lab.partition(['controller'], [node.name]);
    });
  });

  it('never has two quorate halves if the service dies and a node reboots (invariant 32)', async () => {
    await expectNoSplitBrain((service) => service.kill());
  });
});
