import { beforeAll, describe, expect, it } from 'vitest';
import { treeDiff } from '../lab/tree.ts';
import { inSlice } from '../runner/slice.ts';
import {
  doneSafely,
  DYING_MAIN,
  expectDone,
  offboardCleanly,
  remember,
  undoneAt,
  type ExpectAsBefore,
} from './as-before.ts';
import { apartFromDeviceControl } from './device-control.ts';
import { firstOf } from './hand-edits.ts';
import { Intruder } from './intruder.ts';
import { Door, JUDGED } from './qnetd-verdicts.ts';
import { clientsOf, OWN, SHARED } from './two-qnetds.ts';
import { configsAt, describeWorld, stepsOf, treesOf, watched } from './world.ts';

const CLUSTERS = ['duo', 'trio', 'pve'];

describeWorld('Clusters of each kind, from onboarding to off-boarding', { main: DYING_MAIN }, (world) => {
  const ids: Record<string, string> = {};
  const expectAsAtFirst: Record<string, ExpectAsBefore> = {};
  const onboard = (name: string) => world().inventory.onboard(ids[name] ?? '', { acceptOddNodeRisk: name === 'trio' });
  const move = (name: string) => world().client.run({ kind: 'move', clusterId: ids[name], options: { to: 'own' } });

  beforeAll(async () => {
    for (const name of CLUSTERS) {
      ids[name] = await world().inventory.register(name);
      expectAsAtFirst[name] = await remember(world().lab, name);
    }
  });

  it('prepares a fresh arbiter: TLS required, unprivileged, a certificate from our CA', async () => {
    const { inventory, lab } = world();
    expectDone(await inventory.prepareArbiter());
    const process = await lab.arbiter.run('ps -o user=,args= -C corosync-qnetd');
    expect(process.stdout).toMatch(/^coroqne\S*\s.*corosync-qnetd -f -s req -S listen_backlog=1024$/m);
    expect((await lab.arbiter.run('certutil -L -d sql:/etc/corosync/qnetd/nssdb')).stdout).toMatch(/QNet CA\s+T,,/);
    expect((await lab.arbiter.run('certutil -K -d sql:/etc/corosync/qnetd/nssdb')).stdout).not.toMatch(/QNet CA/);
    expect((await lab.arbiter.run('cat /root/.ssh/authorized_keys')).stdout.trim().split('\n')).toHaveLength(1);
  });

  it('plans without touching a file of any node', async () => {
    const { client } = world();
    const before = await treesOf(world(), 'duo');
    const { result: plan } = await watched(world(), ['duo'], () =>
      client.post<{
        allowed: boolean;
        steps: { name: string }[];
        quorum: { now: object; after: object; afterWithoutQdevice: object };
      }>('/v1/jobs', {
        kind: 'onboard',
        clusterId: ids['duo'],
        dryRun: true,
      }),
    );
    expect(plan.allowed).toBe(true);
    expect(plan.quorum.after).toEqual({
      expectedVotes: 3,
      quorum: 2,
      nodeVotes: 2,
      qdeviceVotes: 1,
      nodeLossesSurvived: 1,
    });
    expect(plan.quorum.afterWithoutQdevice).toMatchObject({ qdeviceVotes: 0, nodeLossesSurvived: 0 });
    expect(await treesOf(world(), 'duo')).toEqual(before);
  });

  // The fault matrix undoes all steps on two plain nodes. These failures leave something else: a half-way state, or another kind of cluster.
  it.each(
    inSlice([
      ['duo', 'write-config'],
      ['duo', 'reload'],
      ['trio', 'confirm-vote'],
      ['pve', 'start-qdevice'],
    ]),
  )('leaves %s exactly as it was except for config_version, if %s fails (invariants 1, 9, 13)', async (name, step) => {
    await undoneAt(world(), name, step, () => onboard(name));
    await expectAsAtFirst[name]?.();
  });

  it('leaves nothing on the arbiter of a qnetd that could not be prepared (invariant 9)', async () => {
    const { lab, service, inventory } = world();
    const before = await lab.arbiter.tree();
    await service.restart({ FAIL_AT: 'install-certificate *' });
    const job = await inventory.prepareArbiter('per-customer');
    await service.restart();
    expect(job.state, stepsOf(job)).toBe('undone');
    expect(treeDiff(before, await lab.arbiter.tree())).toEqual([]);
  });

  it.each([
    ['duo', { expected: 3, total: 3, quorum: 2, qdevice: 1 }],
    ['trio', { expected: 5, total: 5, quorum: 3, qdevice: 2 }],
    ['pve', { expected: 3, total: 3, quorum: 2, qdevice: 1 }],
  ])('gives %s its vote, with no inquorate moment (invariant 1)', async (name, votes) => {
    await doneSafely(world(), name, () => onboard(name));
    expect(await world().client.vote(ids[name] ?? '')).toMatchObject({ state: 'ok', arbiter: { vote: 'ack' }, votes });
  });

  it.each(inSlice(['write-config', 'reload', 'prove-refusal']))(
    'puts the device back if an off-boarding fails at %s, and its vote is cast again (invariants 1, 9)',
    async (step) => {
      const { client, inventory, lab } = world();
      const id = ids['duo'] ?? '';
      const expectAsBefore = await remember(lab, 'duo');
      const trusted = async () =>
        (await lab.arbiter.run('certutil -L -d sql:/etc/corosync/qnetd/nssdb')).stdout.split('\n').toSorted();
      const before = await trusted();
      await undoneAt(world(), 'duo', step, () => inventory.offboard(id));
      await expectAsBefore();
      expect(await client.get(`/v1/clusters/${id}`)).toMatchObject({
        state: 'onboarded',
        device: { algorithm: 'ffsplit' },
        nodes: [{ leftovers: null }, { leftovers: null }],
      });
      expectDone(await client.run({ kind: 'verify', clusterId: id }));
      expect(await trusted()).toEqual(before);
    },
  );

  it('prepares a qnetd for the customer alone', async () => {
    expectDone(await world().inventory.prepareArbiter('per-customer'));
  });

  it('leaves a cluster where it was if its move fails before corosync.conf has followed (invariants 1, 9, 13)', async () => {
    const expectAsBefore = await remember(world().lab, 'duo');
    await undoneAt(world(), 'duo', 'hand-over-devices', () => move('duo'));
    await expectAsBefore(apartFromDeviceControl);
    expect(await clientsOf(world().lab.arbiter, SHARED)).toHaveLength(7);
  });

  describe('once no step fails any more', () => {
    beforeAll(() => world().service.restart());

    it.each(['trio', 'pve'])(
      'moves %s with no inquorate moment, and two instances never vote for it (invariants 1, 13)',
      async (name) => {
        const { client, lab } = world();
        const { nodes } = lab.cluster(name);
        const addresses = nodes.map(({ address }) => address).toSorted();
        const node = firstOf(nodes);
        const intruder = await Intruder.on(node);
        const shared = new Door(lab.arbiter, SHARED);
        const own = new Door(lab.arbiter, OWN);
        const before = await intruder.steal(node);
        expect(await intruder.tryWith(before, shared, name)).toBe(JUDGED.accepted);
        const configs = await configsAt(lab, name);
        const { result: job, record } = await watched(world(), [name], () => move(name));
        expectDone(job);
        expect((await clientsOf(lab.arbiter, SHARED)).filter((address) => addresses.includes(address))).toEqual([]);
        expect((await clientsOf(lab.arbiter, OWN)).filter((address) => addresses.includes(address))).toEqual(addresses);
        expect(record.withoutDeviceVote()).toEqual([]);
        await expect.poll(async () => (await client.vote(ids[name] ?? '')).state).toBe('ok');
        expect((await configsAt(lab, name)).map((text) => text.replace(/\n *port: 5410/, ''))).toEqual(configs);
        // Neither qnetd accepts the old certificate any more.
        expect(await intruder.tryWith(before, shared, name)).toBe(JUDGED.distrusted);
        expect(await intruder.tryWith(before, own, name)).toBe(JUDGED.unknownCa);
        expect(await intruder.tryOwn(own, name)).toBe(JUDGED.accepted);
        await node.run('rm -r /root/intruder');
      },
    );

    it('does not move a cluster that is already there', async () => {
      expect(await move('pve')).toMatchObject({ state: 'done', steps: [] });
    });

    it.each(['trio', 'pve'])(
      'leaves %s as it was before its onboarding except for config_version, and its certificates refused (invariants 1, 2, 9, 13, 27)',
      async (name) => {
        await offboardCleanly(world(), name, ids[name] ?? '');
        await expectAsAtFirst[name]?.();
      },
    );
  });
});
