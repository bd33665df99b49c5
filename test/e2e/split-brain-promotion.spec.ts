import { expect, it } from 'vitest';
import { UNSAFE } from '../lab/unsafe.ts';
import { ClusterWatch } from '../chaos/cluster-watch.ts';
import { hostOf, type TestsView } from './arbiter-life.ts';
import { Inventory } from './inventory.ts';
import { withoutBootWait } from './last-node.ts';
import { deviceHasEnded, fileHasChanged, watchFor } from './node-moments.ts';
import { Service } from './service.ts';
import { describeWorld, stepsOf, type World } from './world.ts';

const SOON = { timeout: 150_000, interval: 500 };
/** Longer than a device takes to find a qnetd that has come back (`connect_timeout`). */
const QUIET_MS = 10_000;
const OWN_QNETD = { isolation: 'per-customer' } as const;

/** A cluster whose arbiter has a standby that is ready. @returns the arbiter's id */
const withStandby = async ({ lab, client, inventory }: World): Promise<string> => {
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

/** The arbiter loses power, and the standby is promoted. In the end the second node boots, and the cluster is split. */
const expectNoSplitBrain = async (
  { lab, client }: World,
  arbiterId: string,
  interrupt: () => Promise<unknown>,
): Promise<void> => {
  const one = lab.host('duo-1');
  const two = lab.host('duo-2');
  const path = `/v1/arbiters/${arbiterId}/promote-standby`;
  await withoutBootWait(two);
  await lab.arbiter.powerOff();
  await expect
    .poll(() => client.ask('POST', path, { oldHostIsOff: true, dryRun: true }), SOON)
    .toMatchObject({ body: { allowed: true } });
  const changeHasBegun = await watchFor([one, two], deviceHasEnded, fileHasChanged);
  await Promise.all([changeHasBegun().then(interrupt), client.post(path, { oldHostIsOff: true })]);
  await lab.arbiter.powerOn();
  await two.powerOff();
  await lab.partition([one.name], [two.name]);
  await two.powerOn();
  await using watch = new ClusterWatch([one, two]);
  const views = await watch.untilSplit([one], QUIET_MS);
  expect(views.map(({ members }) => members)).toEqual([[1], [2]]);
  expect([...watch.violations], UNSAFE).toEqual([]);
};

describeWorld('A promotion that is interrupted, after which the old arbiter comes back', OWN_QNETD, (world) => {
  it('never has two quorate halves if a node loses power (invariant 32)', async () => {
    const { lab } = world();
    await expectNoSplitBrain(world(), await withStandby(world()), async () => {
      await lab.host('duo-2').powerOff();
      // The job cannot reach it again, and so cannot correct it before the split.
      await lab.partition(['controller'], ['duo-2']);
    });
  });

  it('never has two quorate halves if the service dies and a node reboots (invariant 32)', async () => {
    const { lab } = world();
    await world().service.kill();
    await lab.heal();
    await Promise.all(['arbiter', 'spare', 'duo'].map((name) => lab.reset(name)));
    const service = await Service.start();
    try {
      const { client } = service;
      const fresh = { lab, service, client, inventory: await Inventory.begin(client, lab, OWN_QNETD) };
      const arbiterId = await withStandby(fresh);
      await expectNoSplitBrain(fresh, arbiterId, () => service.kill());
    } finally {
      await service.stop();
    }
  });
});
