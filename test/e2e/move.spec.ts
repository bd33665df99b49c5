import { expect, it } from 'vitest';
import { treeDiff } from '../lab/tree.ts';
import type { JobView } from './client.ts';
import { apartFromDeviceControl } from './device-control.ts';
import { Door, JUDGED } from './qnetd-verdicts.ts';
import { Intruder } from './intruder.ts';
import { clientsOf, movable, OWN, SHARED } from './two-qnetds.ts';
import { configsAt, describeWorld, differencesSince, stepsOf, treesAt, watched } from './world.ts';

/** Steps of a move whose failures each leave something different to undo. The fault matrix covers all steps. */
const FAILING = ['hand-over-devices', 'write-config', 'record-rotation'];

describeWorld('A move to a dedicated qnetd', {}, (world) => {
  const ids = new Map<string, string>();
  const move = (name: string, to: 'own' | 'shared'): Promise<JobView> =>
    world().client.run({ kind: 'move', clusterId: ids.get(name), options: { to } });

  it('starts with clusters on a shared qnetd and a new dedicated one for the customer', async () => {
    const { inventory } = world();
    const names = ['duo', 'trio', 'pve'];
    for (const name of names) ids.set(name, await inventory.register(name));
    for (const job of [await inventory.prepareArbiter(), await inventory.prepareArbiter('per-customer')])
      expect(job.state, stepsOf(job)).toBe('done');
    for (const name of names) {
      const job = await inventory.onboard(ids.get(name) ?? '', { acceptOddNodeRisk: name === 'trio' });
      expect(job.state, stepsOf(job)).toBe('done');
    }
  });

  it.each(['duo', 'trio', 'pve'])(
    'moves %s with no inquorate moment, and two instances never vote for it (invariants 1, 13)',
    async (name) => {
      const { client, lab } = world();
      const { nodes } = lab.cluster(name);
      const addresses = nodes.map(({ address }) => address).toSorted();
      const [node] = nodes;
      if (!node) throw new Error('no such node');
      const intruder = await Intruder.on(node);
      const shared = new Door(lab.arbiter, SHARED);
      const own = new Door(lab.arbiter, OWN);
      const before = await intruder.steal(node);
      expect(await intruder.tryWith(before, shared, name)).toBe(JUDGED.accepted);
      const configs = await configsAt(lab, name);
      const { result: job, record } = await watched(world(), [name], () => move(name, 'own'));
      expect(job.state, stepsOf(job)).toBe('done');
      expect((await clientsOf(lab.arbiter, SHARED)).filter((address) => addresses.includes(address))).toEqual([]);
      expect((await clientsOf(lab.arbiter, OWN)).filter((address) => addresses.includes(address))).toEqual(addresses);
      expect(record.withoutDeviceVote()).toEqual([]);
      await expect
        .poll(async () => (await client.vote(ids.get(name) ?? '')).state, { timeout: 30_000, interval: 250 })
        .toBe('ok');
      expect((await configsAt(lab, name)).map((text) => text.replace(/\n *port: 5410/, ''))).toEqual(configs);
      // Neither qnetd accepts the old certificate any more.
      expect(await intruder.tryWith(before, shared, name)).toBe(JUDGED.distrusted);
      expect(await intruder.tryWith(before, own, name)).toBe(JUDGED.unknownCa);
      expect(await intruder.tryOwn(own, name)).toBe(JUDGED.accepted);
    },
  );

  it('does nothing if the cluster is already there', async () => {
    const job = await move('duo', 'own');
    expect(job).toMatchObject({ state: 'done', steps: [] });
  });

  it('also works in reverse', async () => {
    const { result: job } = await watched(world(), ['duo'], () => move('duo', 'shared'));
    expect(job.state, stepsOf(job)).toBe('done');
    expect(await clientsOf(world().lab.arbiter, SHARED)).toHaveLength(2);
  });

  it('leaves cluster and arbiter as they were except for config_version, whichever step fails (invariants 1, 9, 13)', async () => {
    const { lab } = world();
    const { service, inventory, id, onboard } = await movable(lab);
    try {
      const pristine = await lab.arbiter.tree();
      // An instance that could not be prepared leaves nothing behind.
      for (const step of ['install-certificate', 'start-qnetd', 'record-preparation']) {
        await service.restart({ FAIL_AT: `${step} *` });
        const job = await inventory.prepareArbiter('per-customer');
        expect(job.state, stepsOf(job)).toBe('undone');
        expect(treeDiff(pristine, await lab.arbiter.tree()), `after ${step} failed`).toEqual([]);
      }
      await service.restart({});
      await onboard();
      const before = await treesAt(lab, 'duo');
      const configs = await configsAt(lab, 'duo');
      for (const step of FAILING) {
        await service.restart({ FAIL_AT: `${step} *` });
        const { result: job } = await watched(world(), ['duo'], () =>
          service.client.run({ kind: 'move', clusterId: id }),
        );
        expect(job.state, stepsOf(job)).toBe('undone');
        expect(apartFromDeviceControl(await differencesSince(lab, 'duo', before)), `after ${step} failed`).toEqual([]);
        expect(await configsAt(lab, 'duo'), `after ${step} failed`).toEqual(configs);
        expect(await clientsOf(lab.arbiter, SHARED)).toHaveLength(2);
      }
    } finally {
      await service.stop();
    }
  });
});
