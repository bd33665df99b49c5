import { beforeAll, expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import {
  doneSafely,
  DYING_MAIN,
  expectDone,
  expectRefusalsProven,
  offboardCleanly,
  remember,
  undoneAt,
  type ExpectAsBefore,
} from './as-before.ts';
import type { Client } from './client.ts';
import { DEGRADED_DEVICES } from './degraded-worlds.ts';
import { onEach } from './hand-edits.ts';
import { refused, type Answered } from './refusal.ts';
import { codesOf, describeWorld, stepsOf, treesOf, watched, type World } from './world.ts';

interface ClusterView {
  readonly state: string;
  readonly device: object | null;
  readonly nodes: readonly { readonly id: string; readonly address: string; readonly leftovers: object | null }[];
}

interface Problem {
  readonly findings: readonly { readonly code: string; readonly message: string }[];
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

describeWorld('Offboarding', { main: DYING_MAIN }, (world) => {
  const ids: Record<string, string> = {};
  let expectQuadAsAtFirst: ExpectAsBefore;

  const onboard = (name: string) => doneSafely(world(), name, () => world().inventory.onboard(ids[name] ?? ''));

  beforeAll(async () => {
    const { inventory } = world();
    for (const name of ['duo', 'quad']) ids[name] = await inventory.register(name);
    expectDone(await inventory.prepareArbiter());
  });

  it('begins with four nodes that have their vote (invariant 1)', async () => {
    expectQuadAsAtFirst = await remember(world().lab, 'quad');
    await onboard('quad');
    const votes = { expected: 5, total: 5, quorum: 3, qdevice: 1 };
    expect(await world().client.vote(ids['quad'] ?? '')).toMatchObject({ state: 'ok', votes });
  });

  it('refuses to treat a live node as dead', async () => {
    const id = ids['quad'] ?? '';
    const answer = await world().client.ask<Problem>('POST', '/v1/jobs', {
      kind: 'offboard',
      clusterId: id,
      options: { absentNodes: [await nodeIdOf(world(), id, 'quad-4')] },
    });
    expect(answer.status).toBe(409);
    expect(codesOf(answer.body.findings)).toContain('absent_node_online');
  });

  it('removes the device of four nodes while one is dead, and cleans up that one when it is back (invariants 1, 2, 27)', async () => {
    const { inventory, client, lab } = world();
    const id = ids['quad'] ?? '';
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
    expect(alive.flatMap((node) => record.inquorate(node))).toEqual([]);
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
    await lab.removeCluster('quad');
  });

  it('leaves two nodes as they were except for config_version, with their certificates refused, and can onboard them again (invariants 1, 2, 9, 13, 27)', async () => {
    const id = ids['duo'] ?? '';
    const expectAsBefore = await remember(world().lab, 'duo');
    await onboard('duo');
    await offboardCleanly(world(), 'duo', id);
    await expectAsBefore();
    await onboard('duo');
    expect(await world().client.vote(id)).toMatchObject({ state: 'ok' });
  });

  // The fault matrix undoes all steps. These failures leave a half-way state.
  it.each(['write-config', 'reload', 'prove-refusal'])(
    'puts the device back when %s fails, and its vote is cast again (invariants 1, 9)',
    async (step) => {
      const { client, inventory, lab } = world();
      const id = ids['duo'] ?? '';
      const expectAsBefore = await remember(lab, 'duo');
      const trusted = async () =>
        (await lab.arbiter.run('certutil -L -d sql:/etc/corosync/qnetd/nssdb')).stdout.split('\n').toSorted();
      const before = await trusted();
      await undoneAt(world(), 'duo', step, () => inventory.offboard(id));
      await expectAsBefore();
      const cluster = await clusterOf(client, id);
      expect(cluster).toMatchObject({ state: 'onboarded', device: { algorithm: 'ffsplit' } });
      expect(cluster.nodes.map(({ leftovers }) => leftovers)).toEqual([null, null]);
      expectDone(await client.run({ kind: 'verify', clusterId: id }));
      expect(await trusted()).toEqual(before);
    },
  );

  it.each(DEGRADED_DEVICES.map((bad) => [bad.reason, bad.codes[0], bad] as const))(
    'is refused if %s: %s, and no host is touched (invariants 1, 3)',
    async (_, code, { spoil, mend, says, on = '' }) => {
      const { client, lab } = world();
      const asked = { kind: 'offboard', clusterId: ids['duo'] ?? '' };
      try {
        await watched(world(), ['duo'], async () => {
          await spoil?.(world());
          const findings = await refused(world(), asked, [...lab.cluster('duo').nodes, lab.arbiter]);
          const obstacles = findings.filter(({ severity }) => severity === 'error');
          expect(codesOf(obstacles)).toEqual([code]);
          expect(obstacles[0]?.message).toMatch(says);
          expect(obstacles[0]?.subject).toBe(lab.host(on).address);
        });
      } finally {
        await mend?.(world());
      }
      const isAllowed = async () =>
        (await client.post<Answered>('/v1/jobs', { ...asked, dryRun: true })).allowed === true;
      await until('duo may be off-boarded again', isAllowed, { withinMs: 60_000, everyMs: 500 });
    },
  );

  it('sees a node of two die while the vote keeps the other quorate, and is refused until it is back (invariants 3, 4)', async () => {
    const { client, lab } = world();
    const id = ids['duo'] ?? '';
    const vote = () => client.vote(id);
    const dead = await nodeIdOf(world(), id, 'duo-2');
    const survivor = lab.host('duo-1');
    await expect.poll(vote, PATIENTLY).toMatchObject({ state: 'ok' });
    const sampler = lab.sampler(['duo']);
    await sampler.start();
    const since = (await survivor.run('date +%s')).stdout.trim();
    await lab.host('duo-2').powerOff();
    try {
      await expect.poll(vote, PATIENTLY).toMatchObject({ state: 'at-risk', lossesSurvived: { withArbiter: 0 } });
      await untilVotes([survivor], 2);
      const record = await sampler.stop();
      expect(record.inquorate('duo-1')).toEqual([]);
      expect(record.count('duo-1')).toBeGreaterThan(40);
      // While corosync forms the new membership and asks the device (up to quorum.device.sync_timeout, 30 s), its libraries do not
      // answer. Its journal is the evidence for the time that the sampler cannot see.
      const { stdout } = await survivor.run(`journalctl -u corosync -o cat --no-pager --since @${since}`);
      expect(stdout).toMatch(/Sync left\[1\]: 2/);
      expect(stdout).not.toMatch(/non-primary component/);

      const before = await treesOf(world(), 'duo');
      const answer = await client.ask<Problem>('POST', '/v1/jobs', {
        kind: 'offboard',
        clusterId: id,
        options: { absentNodes: [dead] },
      });
      expect(answer.status).toBe(409);
      expect(answer.body.findings.find(({ code }) => code === 'votes_missing')?.message).toMatch(/Bring 1 of/);
      expect(await treesOf(world(), 'duo')).toEqual(before);
    } finally {
      await lab.host('duo-2').powerOn();
    }
    await expect.poll(vote, PATIENTLY).toMatchObject({ state: 'ok' });
    const history = await client.get<{ items: { to: string }[] }>(`/v1/clusters/${id}/vote-history`);
    // In between, only the returning node's view may be missing, which makes the state briefly unknown.
    const known = history.items.map(({ to }) => to).filter((to) => to !== 'unknown');
    expect(known.slice(0, 2)).toEqual(['ok', 'at-risk']);
  });
});
