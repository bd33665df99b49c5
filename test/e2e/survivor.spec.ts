import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import { guestOf, guestsOn, startHa } from '../lab/ha.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { NameServer } from '../lab/name-server.ts';
import { upgrade } from '../lab/upgrade.ts';
import { hasVote, printedKeysOf, untilVoted } from './arbiter-life.ts';
import { holdEndOfHold } from './held-command.ts';
import { INSTALL, unpackPackage } from './unpacked-package.ts';
import { STRICTNESS } from './world.ts';

const NAME = 'votes.msp.example';
const PATIENTLY = { timeout: 180_000, interval: 500 };

describe.skipIf(labObstacle() !== null)('Set up as in the README, the survivor has quorum and runs the guests', () => {
  let lab: Lab;
  let dns: NameServer;
  let nodes: readonly [LabHost, LabHost];

  const onServer = (line: string) => lab.arbiter.run(`PATH=$PATH:/usr/local/bin; ${line}`, { timeoutMs: 300_000 });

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
      await expect.poll(() => hasVote(node), { timeout: 30_000, message: `the vote of ${node.name}` }).toBe(true);
      await onServer('umpire wait pve && umpire verify pve');
      expect((await node.run('corosync-quorumtool -s')).stdout.match(/ A,V,/g)).toHaveLength(2);
      (await sampler.stop()).assertNeverInquorate({ ...STRICTNESS, nodes: [peer.name] });
    }
    const [dying, survivor] = await byGuests();
    await dying.powerOff();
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
