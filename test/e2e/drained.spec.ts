import { beforeAll, expect, it, vi } from 'vitest';
import { Umpire, type Incident } from '../../client/umpire.ts';
import { untilFormed } from '../lab/formation.ts';
import { guestsOn, serviceStatesOn, startHa } from '../lab/ha.ts';
import type { LabHost } from '../lab/host.ts';
import { shutDown } from './shutdown.ts';
import { describeWorld } from './world.ts';

const env = { UMPIRE_NODES_EVERY_SECONDS: '5' };
const PATIENCE = { timeout: 120_000, interval: 500 };
const THOROUGH = { tags: 'thorough' };

/** VM 100 and 101 are under HA. Outside it, the drained node has VM 102, and its peer VM 103, which has `onboot`. */
describeWorld('A Proxmox VE node in HA’s maintenance mode', { env }, (world) => {
  let umpire: Umpire;
  let clusterId = '';
  const drained = () => world().lab.host('pve-1');
  const peer = () => world().lab.host('pve-2');

  const setMode = (verb: 'enable' | 'disable') => peer().run(`ha-manager crm-command node-maintenance ${verb} pve-1`);
  const readGuests = () => umpire.guests.get(clusterId, { refresh: 'true' });
  const expectGuests = (node: LabHost, ...ids: number[]) =>
    expect.poll(() => guestsOn(node), PATIENCE).toEqual(ids.map((id) => `vm:${id}`));

  const announced = async (): Promise<unknown[]> => {
    const { items } = await umpire.maintenanceWindows.list();
    return items.filter(({ to }) => Date.parse(to) > Date.now()).map(({ haNode }) => haNode);
  };
  const reported = async (): Promise<Incident[]> =>
    (await umpire.incidents.list()).items.filter(({ notified }) => notified);
  const reportOf = (what: string): Promise<Incident> =>
    vi.waitFor(
      async () =>
        (await reported()).find(({ diagnosis }) => diagnosis.what.includes(what)) ?? expect.fail('no message'),
      PATIENCE,
    );
  const boot = async (node: LabHost): Promise<void> => {
    await node.powerOn();
    await untilFormed([drained(), peer()]);
    await expect.poll(() => world().client.vote(clusterId), PATIENCE).toMatchObject({ state: 'ok' });
  };
  const startOutsideHa = (node: LabHost, id: number, setting: string) =>
    node.run(`echo '${setting}' >/etc/pve/nodes/${node.name}/qemu-server/${id}.conf && qm start ${id}`);
  /** pvestatd reports each guest every ten seconds. */
  const expectStatus = (id: number, status: string) =>
    expect.poll(() => peer().readFile('/etc/pve/.rrd'), PATIENCE).toMatch(new RegExp(`/${id}:.*:${status}:`));

  beforeAll(async () => {
    const { client, inventory } = world();
    umpire = new Umpire({ url: client.url, token: client.token });
    await inventory.prepareArbiter();
    clusterId = await inventory.register('pve');
    await startHa([drained(), peer()]);
    await startOutsideHa(drained(), 102, 'onboot: 0');
    await startOutsideHa(peer(), 103, 'onboot: 1');
    expect((await inventory.onboard(clusterId)).state).toBe('done');
    await vi.waitFor(async () => expect((await readGuests()).guests).toHaveLength(4), PATIENCE);
  });

  it('reboots without a message, and no guest that was moved or stopped before counts as lost', THOROUGH, async () => {
    await drained().run('qm shutdown 102');
    await setMode('enable');
    await expect.poll(announced, PATIENCE).toEqual(['pve-1']);
    await expectGuests(peer(), 100, 101, 103);
    await expectStatus(102, 'stopped');
    await shutDown([drained()]);
    const absences = async () => (await umpire.clusterEvents.list({ clusterId, kind: 'node_down' })).items;
    await expect.poll(absences, PATIENCE).toMatchObject([{ nodeName: 'pve-1' }]);
    await readGuests();
    await boot(drained());
    expect(await announced()).toEqual(['pve-1']);
    await setMode('disable');
    await expectGuests(drained(), 100);
    await expect.poll(announced, PATIENCE).toEqual([]);
    await expectStatus(100, 'running');
    await readGuests();
    const guests = (await absences()).flatMap((event) => event.guests ?? expect.fail('its guests were not read'));
    expect([guests.filter(({ state }) => state !== 'kept_running'), await reported()]).toEqual([[], []]);
  });

  it('is reported if it crashes before its guest has left', THOROUGH, async () => {
    await drained().run("echo 'lock: backup' >>/etc/pve/nodes/pve-1/qemu-server/100.conf");
    await setMode('enable');
    await expect.poll(announced, PATIENCE).toEqual(['pve-1']);
    expect(await guestsOn(drained())).toEqual(['vm:100']);
    await drained().powerOff();
    expect(await reportOf('pve-1 is down.')).toMatchObject({ guests: [{ id: 100 }] });
    expect(await announced()).toEqual([]);
  });

  it('recovers no guest of its peer, until the command of the incident has ended the mode', THOROUGH, async () => {
    await expectGuests(peer(), 100, 101, 103);
    await boot(drained());
    await readGuests();
    await peer().powerOff();
    await expect
      .poll(() => serviceStatesOn(drained()), PATIENCE)
      .toEqual({ 'vm:100': 'recovery', 'vm:101': 'recovery' });
    expect(await guestsOn(drained())).toEqual([]);
    await readGuests();
    const { diagnosis, guests } = await reportOf('pve-2 is down.');
    expect(diagnosis.next).toContain('HA restarts no guest while pve-1 is in maintenance mode');
    expect(diagnosis.action?.hosts).toEqual(['pve-1']);
    expect(guests).toMatchObject([
      { id: 100, reason: { code: 'node_in_maintenance' } },
      { id: 101, reason: { code: 'node_in_maintenance' } },
      { id: 103, waitsForNode: true },
    ]);
    await drained().run(diagnosis.action?.command ?? 'false');
    await expectGuests(drained(), 100, 101);
    await peer().powerOn();
    await expectGuests(peer(), 103);
  });
});
