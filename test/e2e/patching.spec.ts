import { beforeAll, expect, it, vi } from 'vitest';
import { Umpire, type RebootLock } from '../../client/umpire.ts';
import { holdMigrations, makeUnmovable, startBackup } from '../lab/drain.ts';
import { recordGuestStops } from '../lab/guest-stops.ts';
import { configPathOf, startCommandOf } from '../lab/guests.ts';
import { guestsOn, startHa } from '../lab/ha.ts';
import type { LabHost } from '../lab/host.ts';
import { shutDown } from './shutdown.ts';
import { TUNNELS_ON } from './site-access.ts';
import { SiteCustomer } from './site-customer.ts';
import { codesOf, describeWorld, watched } from './world.ts';

const env = { ...TUNNELS_ON, UMPIRE_NODES_EVERY_SECONDS: '5' };
const PATIENCE = { timeout: 180_000, interval: 1_000 };
const THOROUGH = { tags: 'thorough' };
const MARK = 'cat /run/umpire/reboot-lock 2>/dev/null || :';
const AT_HOME = [
  ['vm:100', 'vm:102'],
  ['vm:101', 'vm:103'],
];

/** VM 100 and 101 are under HA, and VM 102 and 103 outside it. */
describeWorld('The jobs of a reboot lock', { env }, (world) => {
  let umpire: Umpire;
  const clusterIds = new Map<string, string>();
  const first = () => world().lab.host('pve-1');
  const second = () => world().lab.host('pve-2');
  const both = () => [first(), second()];
  const placement = () => Promise.all(both().map(guestsOn));
  const modes = async (): Promise<unknown> =>
    JSON.parse(await first().readFile('/etc/pve/ha/manager_status')).node_status;

  const asking = ({ name, address }: LabHost, more: object = {}) => ({
    clusterId: clusterIds.get(name.replace(/-\d+$/, '')) ?? '',
    node: address,
    ...more,
  });
  const refusalOf = (node: LabHost, more: object = {}): Promise<string[]> =>
    umpire.rebootLocks
      .create(asking(node, { ...more, dryRun: true }))
      .then(({ findings }) => codesOf(findings.filter(({ severity }) => severity === 'error')));
  /** Asks again while the cluster is not at rest, as a tool does. */
  const take = async (node: LabHost, more: object = {}): Promise<string> => {
    await expect.poll(() => refusalOf(node, more), PATIENCE).toEqual([]);
    return ((await umpire.rebootLocks.create(asking(node, more))) as RebootLock).id;
  };
  const when = (id: string, state: RebootLock['state']): Promise<RebootLock> =>
    vi.waitFor(async () => {
      const lock = await umpire.rebootLocks.get(id);
      expect(lock.state, JSON.stringify(lock.findings)).toBe(state);
      return lock;
    }, PATIENCE);
  const waitsFor = (id: string) =>
    expect.poll(
      async () => (await umpire.rebootLocks.get(id)).findings.map(({ params }) => params?.['reason']),
      PATIENCE,
    );
  const create = async (node: LabHost, guest: string): Promise<void> => {
    await node.writeFile(configPathOf(guest, node.name), 'memory: 512\n');
    await node.run(startCommandOf(guest));
  };

  /** The release comes first, as from a tool that has only sent `reboot`. */
  const reboot = async (id: string, node: LabHost): Promise<RebootLock> => {
    await umpire.rebootLocks.release(id);
    await waitsFor(id).toEqual(['same-boot']);
    await shutDown([node]);
    await node.powerOn();
    return when(id, 'released');
  };

  beforeAll(async () => {
    const { client, inventory } = world();
    umpire = new Umpire({ url: client.url, token: client.token });
    await inventory.prepareArbiter();
    await startHa(both());
    await create(first(), 'vm:102');
    await create(second(), 'vm:103');
    const acme = await SiteCustomer.begin(world(), 'acme');
    await acme.register();
    clusterIds.set('pve', await inventory.register('pve')).set('acme', acme.clusterId);
    for (const id of clusterIds.values()) expect((await inventory.onboard(id)).state).toBe('done');
  });

  it('invariant 55: both nodes of Proxmox VE reboot in turn, with no stopped guest and no sample without quorum', async () => {
    const stops = await recordGuestStops(both());
    for (const [node, peer] of [both(), both().toReversed()] as [LabHost, LabHost][]) {
      const patch = async (): Promise<void> => {
        const { id } = await when(await take(node), 'granted');
        expect([await guestsOn(node), await guestsOn(peer)]).toEqual([[], AT_HOME.flat().toSorted()]);
        expect(await umpire.rebootLocks.create(asking(node))).toMatchObject({ id, state: 'granted' });
        expect(await refusalOf(peer)).toEqual(['lock_held']);
        expect(await reboot(id, node)).toMatchObject({ findings: [] });
      };
      await watched(world(), ['pve'], patch, { nodes: [peer.name] });
      expect([await placement(), await modes()]).toEqual([AT_HOME, { 'pve-1': 'online', 'pve-2': 'online' }]);
    }
    expect(await stops()).toEqual([]);
  });

  it('invariant 55: a drain that is stuck is undone, and its lock fails', async () => {
    const stops = await recordGuestStops(both());
    const undo = await makeUnmovable(first(), 'vm:100', 'hidden');
    const lock = await when(await take(first()), 'failed');
    await undo();
    expect(lock).toMatchObject({ grantedAt: null, findings: [{ code: 'node_not_drained', params: { guestId: 100 } }] });
    expect([await placement(), await stops()]).toEqual([AT_HOME, []]);
    expect(await modes()).toEqual({ 'pve-1': 'online', 'pve-2': 'online' });
  });

  it('a backup on the peer means "not now"', THOROUGH, async () => {
    const end = await startBackup(second(), 'vm:103');
    await expect.poll(() => refusalOf(first()), PATIENCE).toEqual(['node_busy']);
    await end();
  });

  it('a migration outlives Umpire, which then grants the lock', THOROUGH, async () => {
    const stops = await recordGuestStops(both());
    await first().run('ha-manager migrate vm:100 pve-2');
    await expect.poll(() => guestsOn(first()), PATIENCE).toEqual(['vm:102']);
    const letGo = await holdMigrations(first());
    const id = await take(first(), { reboots: false });
    await waitsFor(id).toEqual(['command']);
    await world().service.kill();
    await letGo();
    await expect.poll(() => guestsOn(first()), PATIENCE).toEqual([]);
    await world().service.restart();
    await when(id, 'granted');
    await umpire.rebootLocks.release(id);
    await when(id, 'released');
    await first().run('ha-manager migrate vm:100 pve-1');
    await expect.poll(placement, PATIENCE).toEqual(AT_HOME);
    expect(await stops()).toEqual([]);
  });

  it('guests that cannot move refuse the lock, unless they may stop, and then run again', THOROUGH, async () => {
    await first().run('mkdir -p /etc/pve/nodes/pve-1/lxc');
    await create(first(), 'ct:104');
    const undos = [
      await makeUnmovable(first(), 'vm:100', 'local-iso'),
      await makeUnmovable(first(), 'vm:102', 'local-iso'),
    ];
    await expect.poll(() => refusalOf(first()), PATIENCE).toEqual([100, 102, 104].map(() => 'guest_cannot_move'));
    const lock = await when(await take(first(), { mayStop: [100, 102, 104] }), 'granted');
    expect(lock).toMatchObject({ moved: [{ id: 104 }], stopped: [{ id: 100 }, { id: 102 }] });
    expect(await placement()).toEqual([[], ['ct:104', 'vm:101', 'vm:103']]);
    await reboot(lock.id, first());
    expect(await guestsOn(first())).toEqual(['ct:104', 'vm:100', 'vm:102']);
    for (const undo of undos) await undo();
    await first().run('pct shutdown 104');
  });

  it('a plain cluster behind tunnels is not drained, and its nodes carry the mark of the lock until the release', async () => {
    const [node, peer] = world().lab.cluster('acme').nodes as [LabHost, LabHost];
    const patch = async (): Promise<void> => {
      const { id, findings } = await when(await take(node), 'granted');
      expect(codesOf(findings)).toEqual(['drain_left_to_owner']);
      expect((await peer.run(MARK)).stdout).toContain(id);
      await reboot(id, node);
    };
    await watched(world(), ['acme'], patch, { nodes: [peer.name] });
    expect((await peer.run(MARK)).stdout).toBe('');
  });

  it('if the peer fails, HA recovers its guests on the drained node, which keeps the lock', THOROUGH, async () => {
    const { id } = await when(await take(first()), 'granted');
    await second().powerOff();
    await expect.poll(() => guestsOn(first()), PATIENCE).toEqual(['vm:100', 'vm:101']);
    await expect(umpire.rebootLocks.create(asking(first()))).rejects.toMatchObject({ status: 409 });
    await umpire.rebootLocks.release(id, { rebooted: false });
    await waitsFor(id).toEqual(['away']);
    await second().powerOn();
    await when(id, 'released');
  });
});
