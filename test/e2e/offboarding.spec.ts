import { expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import type { LabHost } from '../lab/host.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import { doneSafely, expectDone, expectRefusalsProven, remember, type ExpectAsBefore } from './as-before.ts';
import type { Client } from './client.ts';
import { onEach } from './hand-edits.ts';
import { codesOf, describeWorld, stepsOf, watched, type World } from './world.ts';

interface ClusterView {
  readonly nodes: readonly { readonly id: string; readonly address: string; readonly leftovers: object | null }[];
}

const PATIENTLY = { timeout: 150_000, interval: 500 };

const clusterOf = (client: Client, id: string): Promise<ClusterView> => client.get<ClusterView>(`/v1/clusters/${id}`);

const nodeIdOf = async ({ client, lab }: World, id: string, host: string): Promise<string> =>
  (await clusterOf(client, id)).nodes.find(({ address }) => address === lab.host(host).address)?.id ?? '';

/** Waits until corosync has settled on a membership with so many votes, the device's included. */
const untilVotes = (nodes: readonly LabHost[], votes: number): Promise<unknown> =>
  onEach(nodes, (node) =>
    expect
      .poll(async () => (await node.run('corosync-quorumtool -s', { allowFailure: true })).stdout, PATIENTLY)
      .toMatch(new RegExp(`^Total votes: +${votes} *$`, 'm')),
  );

describeWorld('An off-boarding', {}, (world) => {
  let id = '';
  let expectQuadAsAtFirst: ExpectAsBefore;

  it('begins with four nodes that have their vote (invariant 1)', async () => {
    const { client, inventory, lab } = world();
    id = await inventory.register('quad');
    expectDone(await inventory.prepareArbiter());
    expectQuadAsAtFirst = await remember(lab, 'quad');
    await doneSafely(world(), 'quad', () => inventory.onboard(id));
    const votes = { expected: 5, total: 5, quorum: 3, qdevice: 1 };
    expect(await client.vote(id)).toMatchObject({ state: 'ok', votes });
  });

  it('removes the device of four nodes while one is dead, and cleans up that one when it is back (invariants 1, 2, 27)', async () => {
    const { inventory, client, lab } = world();
    const dead = await nodeIdOf(world(), id, 'quad-4');
    const alive = ['quad-1', 'quad-2', 'quad-3'];
    const back = lab.host('quad-4');
    await back.powerOff();
    await untilVotes(
      alive.map((name) => lab.host(name)),
      4,
    );
    const { result: job } = await watched(world(), ['quad'], () => inventory.offboard(id, { absentNodes: [dead] }), {
      nodes: alive,
    });
    expect(job.state, stepsOf(job)).toBe('done');
    expectRefusalsProven(job, 3);
    expect(codesOf(job.findings)).toContain('node_left_behind');
    expect((await clusterOf(client, id)).nodes.map(({ leftovers }) => leftovers)).toEqual([
      null,
      null,
      null,
      { config: true, device: true, database: true, packages: [], agent: false },
    ]);
    // Its configuration is the older one: corosync there exits when it meets the others, and the supervisor keeps the device from
    // starting it again. The others keep their quorum meanwhile.
    const sampler = lab.sampler(['quad']);
    await sampler.start();
    await back.powerOn();
    const exits = async () =>
      (await back.run('journalctl -b -u corosync -o cat --no-pager')).stdout.match(
        /Received config version .* Exiting/g,
      )?.length ?? 0;
    await expect.poll(exits, PATIENTLY).toBeGreaterThan(0);
    const states = async () =>
      (await back.run('systemctl is-active corosync corosync-qdevice', { allowFailure: true })).stdout;
    await expect.poll(states, PATIENTLY).toMatch(/^((inactive|failed)\n){2}$/);
    const exitsWhenStopped = await exits();
    await untilVotes(
      alive.map((name) => lab.host(name)),
      3,
    );
    const record = await sampler.stop();
    expect(
      alive.flatMap((node) => record.inquorate(node)),
      UNSAFE,
    ).toEqual([]);
    expect(await exits()).toBe(exitsWhenStopped);
    const { result: second } = await watched(
      world(),
      ['quad'],
      async () => {
        const cleared = await inventory.offboard(id);
        await back.run('systemctl start corosync');
        return cleared;
      },
      { nodes: alive },
    );
    expect(second.state, stepsOf(second)).toBe('done');
    expect(codesOf(second.findings)).toEqual(['corosync_to_be_started']);
    expect((await clusterOf(client, id)).nodes.every(({ leftovers }) => leftovers === null)).toBe(true);
    await untilFormed(lab.cluster('quad').nodes);
    expect((await back.run('corosync-quorumtool -s')).stdout).toMatch(/^Total votes: +4 *$/m);
    expect((await back.run('ls /etc/corosync')).stdout).not.toMatch(/qdevice/);
    await expectQuadAsAtFirst();
  });
});
