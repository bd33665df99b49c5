import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { beforeAll, describe, expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import { guestOf, guestsOn, startHa } from '../lab/ha.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { NameServer } from '../lab/name-server.ts';
import { upgrade } from '../lab/upgrade.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import { hasVote, printedKeysOf, untilVoted } from './arbiter-life.ts';
import { untilItSees } from './hand-edits.ts';
import { holdEndOfHold } from './held-command.ts';
import {
  hasHadQuorum,
  isQuorate,
  quorumLossesDuring,
  RECONNECT_MS,
  runAlone,
  skipWaitForNodes,
  untilConnected,
  untilNotAlone,
  waitsForLoneNode,
} from './last-node.ts';
import { expectQuorumWhileStopping, shutDown, withoutProxmoxUnits, withProxmoxUnits, withVpn } from './shutdown.ts';
import { INSTALL, unpackPackage } from './unpacked-package.ts';
import { STRICTNESS } from './world.ts';

const NAME = 'votes.msp.example';
const PATIENTLY = { timeout: 180_000, interval: 500 };
/** Long enough for corosync to join and exit twice more, if something restarts it. */
const RESTARTS_MS = 15_000;
const DELAY = '/etc/systemd/system/corosync-qdevice.service.d/delay.conf';

const versionExitsOf = async (node: LabHost): Promise<number> =>
  (await node.run('journalctl -b -o cat -u corosync')).stdout.split('Received config version').length - 1;

describe.skipIf(labObstacle() !== null)('Set up as in the README, the survivor has quorum and runs the guests', () => {
  let lab: Lab;
  let dns: NameServer;
  let nodes: readonly [LabHost, LabHost];

  const onServer = (line: string) => lab.arbiter.run(`PATH=$PATH:/usr/local/bin; ${line}`, { timeoutMs: 300_000 });

  const connectionsToQnetds = async (): Promise<string> =>
    (await onServer('ss -Htnp state established | grep corosync-qnetd || :')).stdout;

  const expectAllGuestsOn = async (survivor: LabHost): Promise<void> => {
    await expect.poll(() => guestsOn(survivor), PATIENTLY).toEqual([guestOf(0), guestOf(1)]);
    expect((await survivor.run('corosync-quorumtool -s')).stdout).toMatch(/^Nodes: +1$[^]*^Quorate: +Yes$/m);
  };

  const bringBack = async (node: LabHost): Promise<void> => {
    await node.powerOn();
    await untilFormed(nodes);
    await untilVoted(nodes);
  };

  /** HA does not move guests back, so the node that is to die is the one that has them. */
  const byGuests = async (): Promise<readonly [dying: LabHost, survivor: LabHost]> => {
    await expect.poll(async () => (await Promise.all(nodes.map(guestsOn))).flat(), PATIENTLY).toHaveLength(2);
    return (await guestsOn(nodes[0])).length > 0 ? nodes : [nodes[1], nodes[0]];
  };

  beforeAll(async () => {
    lab = await Lab.attach();
    nodes = lab.cluster('pve').nodes as [LabHost, LabHost];
    dns = new NameServer(lab.host('dns'));
    await dns.publish(NAME, lab.arbiter.address);
    await dns.serve(nodes);
    await Promise.all([startHa(nodes), unpackPackage(lab.arbiter)]);
    await lab.arbiter.run(`echo '${lab.arbiter.address} ${NAME}' >>/etc/hosts`);
    await lab.arbiter.writeFile('/root/.ssh/id_ed25519', readFileSync(lab.privateKey), 0o600);
    await lab.arbiter.writeFile('/root/keys', printedKeysOf([...nodes, lab.spareArbiter]));
    await onServer(`${INSTALL} --arbiter ${NAME}`);
    await onServer(`umpire onboard --customer ACME root@${nodes[0].address} --host-keys /root/keys --yes`);
    expect(await nodes[0].readFile('/etc/corosync/corosync.conf')).toContain(`host: ${NAME}`);
  }, 600_000);

  it('when a node dies', async () => {
    const [dying, survivor] = await byGuests();
    await dying.powerOff();
    await expectAllGuestsOn(survivor);
    await bringBack(dying);
  });

  it('after a power cut, when one node is back and no name server answers (invariant 38)', async () => {
    const [dead, survivor] = await byGuests();
    await Promise.all([...nodes, dns.host].map((host) => host.powerOff()));
    await survivor.powerOn();
    await skipWaitForNodes(survivor);
    await expectAllGuestsOn(survivor);
    expect(await survivor.run(`timeout 2 getent hosts ${NAME}`, { allowFailure: true })).toMatchObject({ stdout: '' });
    await dns.powerOn();
    await bringBack(dead);
  });

  it('when both nodes were patched, and then one dies', async () => {
    for (const [node, peer] of [nodes, nodes.toReversed()] as [LabHost, LabHost][]) {
      const sampler = lab.sampler(['pve']);
      await sampler.start();
      await upgrade(node, 'corosync-qdevice', 'corosync');
      await expect.poll(() => hasVote(node), { message: `the vote of ${node.name}` }).toBe(true);
      await onServer('umpire wait pve && umpire verify pve');
      expect((await node.run('corosync-quorumtool -s')).stdout.match(/ A,V,/g)).toHaveLength(2);
      (await sampler.stop()).assertNeverInquorate({ ...STRICTNESS, nodes: [peer.name] });
    }
    const [dying, survivor] = await byGuests();
    await dying.powerOff();
    await expectAllGuestsOn(survivor);
    await bringBack(dying);
  });

  it('when a UPS shuts both nodes down, until its guests and HA have stopped, also through a VPN (invariant 42)', async () => {
    const [fast, slow] = nodes;
    await Promise.all([withProxmoxUnits(fast, 0), withProxmoxUnits(slow, 8)]);
    await withVpn(slow, 'wg-quick@wg0', lab.arbiter);
    await shutDown(nodes);
    await slow.powerOn();
    await expectQuorumWhileStopping(slow, 8 + 2);
    await expectAllGuestsOn(slow);
  });

  it('when it reboots, and the guests do not wait for a device or a VPN that is slow to start (invariant 42)', async () => {
    const [dead, survivor] = nodes;
    const statesOf = (units: string) => async () =>
      (await survivor.run(`systemctl is-active ${units}`, { allowFailure: true })).stdout;
    // It has only just booted, and a unit that has not started takes no samples when it stops.
    await expect.poll(statesOf('pve-guests'), PATIENTLY).toBe('active\n');
    await expect.poll(() => isQuorate(survivor), PATIENTLY).toBe(true);
    await survivor.writeFile(DELAY, '[Service]\nExecStartPre=/bin/sh -c "until [ -e /run/go ]; do sleep 0.2; done"\n');
    await survivor.run('touch /etc/vpn-hangs');
    await shutDown([survivor]);
    await survivor.powerOn();
    await expectQuorumWhileStopping(survivor, 8 + 2);
    await expect.poll(statesOf('pve-guests corosync-qdevice'), PATIENTLY).toBe('active\nactivating\n');
    await survivor.run(`touch /run/go; rm ${DELAY}`);
    await expect.poll(statesOf('umpire-vpn-order wg-quick@wg0'), PATIENTLY).toBe('active\nactivating\n');
    await survivor.run('rm /etc/vpn-hangs');
    await expectAllGuestsOn(survivor);
    await bringBack(dead);
    await Promise.all(nodes.map(withoutProxmoxUnits));
  });

  it('when it runs alone, and its peer returns cut off (invariant 39)', async () => {
    // The peer has the lower node id, which qnetd prefers.
    const [peer, lone] = nodes;
    const connection = [[lone.name], [lab.arbiter.name]] as const;
    await lab.partition(...connection);
    await peer.powerOff();
    await untilItSees(lone, 1);
    await expect.poll(() => isQuorate(lone), PATIENTLY).toBe(false);
    await runAlone(lone);
    await expectAllGuestsOn(lone);

    const losses = await quorumLossesDuring(lone, async () => {
      await lab.rejoin(...connection);
      await untilConnected(lone);
      await lab.partition([lone.name], [peer.name]);
      await peer.powerOn();
      await skipWaitForNodes(peer);
      await expect.poll(() => waitsForLoneNode(peer), PATIENTLY).toBe(true);
      // Now qnetd forgets the lone node, and would give its vote to the first one that asks.
      await lab.partition(...connection);
      await expect.poll(connectionsToQnetds, PATIENTLY).toBe('');
      await wait(RECONNECT_MS);
    });
    expect([losses, await hasHadQuorum(peer), await guestsOn(peer)], UNSAFE).toEqual([0, false, []]);
    await expectAllGuestsOn(lone);

    await lab.heal();
    await untilFormed(nodes);
    await untilNotAlone(lone);
    await untilVoted(nodes);
    await onServer('umpire wait pve && umpire verify pve');
  });

  // corosync exits about two seconds after its start.
  it.each([
    ['runs', 0, '100'],
    ['is still starting', 6, '200'],
  ])('when its peer returns with an outdated file, and exits only once: its device %s', async (_, seconds, version) => {
    const [outdated, survivor] = nodes;
    await outdated.writeFile(DELAY, `[Service]\nExecStartPre=/bin/sleep ${seconds}\n`);
    await outdated.powerOff();
    await untilItSees(survivor, 1);
    await expectAllGuestsOn(survivor);
    const current = await survivor.readFile('/etc/pve/corosync.conf');
    await survivor.writeFile('/etc/pve/corosync.conf', current.replace(/(?<=config_version: )\d+/, version));
    await outdated.powerOn();
    await expect.poll(() => versionExitsOf(outdated), PATIENTLY).toBeGreaterThan(0);
    await wait(seconds * 1_000 + RESTARTS_MS);
    expect(await versionExitsOf(outdated)).toBe(1);
    await outdated.run(`rm ${DELAY} && systemctl daemon-reload`);
    await expectAllGuestsOn(survivor);
    await onServer('umpire reconcile pve --yes');
    await untilFormed(nodes);
    await untilVoted(nodes);
    await onServer('umpire wait pve');
  });

  it('when its corosync crashes, which the device still restarts', { tags: 'thorough' }, async () => {
    const [dying, survivor] = await byGuests();
    await dying.powerOff();
    await untilItSees(survivor, 1);
    await survivor.run('systemctl kill -s KILL corosync; sleep 1');
    await expect.poll(() => isQuorate(survivor), PATIENTLY).toBe(true);
    await expectAllGuestsOn(survivor);
    await bringBack(dying);
  });

  it('when a node dies during a move (invariant 37)', async () => {
    await onServer(`umpire add arbiter root@${lab.spareArbiter.address} --name other --host-keys /root/keys --yes`);
    await onServer('umpire prepare other --customer ACME --yes && umpire wait pve');
    const [dying, survivor] = await byGuests();
    const hold = await holdEndOfHold(dying);
    await Promise.all([onServer('umpire move pve --to other --yes --detach'), hold.reached()]);
    await dying.powerOff();
    await expectAllGuestsOn(survivor);
  });
});
