import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { NameServer } from '../lab/name-server.ts';
import { campaignDone, untilVoted, type Replacement } from './arbiter-life.ts';
import { differences, treesOf } from './refusal.ts';
import { clientsOf, SHARED } from './two-qnetds.ts';
import { describeWorld, stepsOf, watched } from './world.ts';
import { refusedBy } from './wrong-host.ts';

const NAME = 'qnetd.example';
const OUTSIDE = '10.77.200.9';
const STORED = '/var/lib/umpire-supervisor/addresses';

describeWorld(
  'An arbiter that is known by its name',
  { main: new URL('./resolving-service.ts', import.meta.url).pathname },
  (world) => {
    const pointNameAt = async ({ address }: LabHost): Promise<void> => {
      writeFileSync(join(world().service.dataDirectory, NAME), address);
      for (const host of [...world().lab.cluster('duo').nodes, world().lab.spareArbiter])
        await host.run(`sed -i /${NAME}/d /etc/hosts; echo '${address} ${NAME}' >>/etc/hosts`);
    };

    it('is rebuilt on another host by one call, which only has the nodes refuse the old one (invariant 1)', async () => {
      const { lab, client, inventory } = world();
      const path = `/v1/arbiters/${inventory.arbiterId}`;
      const { nodes } = lab.cluster('duo');
      await pointNameAt(lab.arbiter);
      await client.ask('PATCH', path, { address: NAME }, { 'if-match': '*' });
      const prepared = await inventory.prepareArbiter();
      expect(prepared.state, stepsOf(prepared)).toBe('done');
      const clusterId = await inventory.register('duo');

      await nodes[0]?.run(`sed -i 's/.* ${NAME}/127.0.1.1 ${NAME}/' /etc/hosts`);
      expect(await client.post('/v1/jobs', { kind: 'onboard', clusterId, dryRun: true })).toMatchObject({
        allowed: false,
        findings: expect.arrayContaining([expect.objectContaining({ code: 'arbiter_address_loopback' })]),
      });
      await pointNameAt(lab.arbiter);
      const onboarded = await inventory.onboard(clusterId);
      expect(onboarded.state, stepsOf(onboarded)).toBe('done');
      expect(await nodes[0]?.readFile('/etc/corosync/corosync.conf')).toContain(`host: ${NAME}`);

      for (const node of nodes) expect(await node.readFile(STORED)).toBe(`${lab.arbiter.address} ${NAME}\n`);
      await lab.arbiter.powerOff();
      await pointNameAt(lab.spareArbiter);
      const before = await treesOf(nodes);
      const body = { hostKeyFingerprint: lab.spareArbiter.fingerprint, oldHostIsOff: true };
      const plan = () => client.post<Replacement>(`${path}/rebuild`, { ...body, dryRun: true });
      await expect.poll(plan, { timeout: 150_000, interval: 500 }).toMatchObject({ allowed: true });
      await watched(world(), ['duo'], async () => {
        await campaignDone(client, (await client.post<Replacement>(`${path}/rebuild`, body)).campaignId);
        await untilVoted(nodes);
      });
      expect(await clientsOf(lab.spareArbiter, SHARED)).toHaveLength(2);
      await expect.poll(() => Promise.all(nodes.map(refusedBy)), { timeout: 150_000 }).toEqual([1, 1]);
      const changed = differences(before, await treesOf(nodes)).filter((line) => !/\/(cert9|key4)\.db/.test(line));
      // A node stores the new address by itself, perhaps before its files were first read.
      expect(changed.filter((line) => line.split(': ')[1] !== STORED)).toEqual([]);
      for (const node of nodes) expect(await node.readFile(STORED)).toBe(`${lab.spareArbiter.address} ${NAME}\n`);
    });

    it('does not vote on the old host again, whatever its /etc/hosts says, but starts where it is alone (invariant 32)', async () => {
      const { lab } = world();
      const old = lab.arbiter;
      const dns = new NameServer(lab.host('dns'));
      const withLine = (address: string) =>
        old.run(`sed -i /${NAME}/d /etc/hosts; echo '${address} ${NAME}' >>/etc/hosts`);
      const runs = async (): Promise<boolean> =>
        (await old.run('systemctl -q is-active corosync-qnetd', { allowFailure: true })).exitCode === 0;
      const startsWith = async (addresses: readonly string[]): Promise<boolean[]> => {
        const results: boolean[] = [];
        for (const address of addresses) {
          await withLine(address);
          await old.run('systemctl stop corosync-qnetd; systemctl reset-failed; systemctl start corosync-qnetd');
          results.push(await runs());
        }
        return results;
      };
      // Debian's installer and cloud-init write the first, Proxmox VE the second, and a person behind NAT the third.
      const lines = ['127.0.1.1', old.address, OUTSIDE];

      await old.powerOn();
      await dns.serve([old]);
      await dns.publish(NAME, lab.spareArbiter.address);
      expect(await startsWith(lines)).toEqual([false, false, false]);
      expect((await old.run('journalctl -u corosync-qnetd')).stdout).toContain(`another host answers for ${NAME}`);

      const zones: Record<string, string>[] = [{ [NAME]: old.address }, { [NAME]: OUTSIDE }, {}];
      for (const zone of zones) {
        await dns.publishAll(zone);
        expect(await startsWith(lines), JSON.stringify(zone)).toEqual([true, true, true]);
      }
      await dns.host.powerOff();
      expect(await startsWith(lines)).toEqual([true, true, true]);

      await dns.host.powerOn();
      await dns.host.run(`ip addr add ${old.address}/16 dev eth0`);
      expect(await startsWith(['127.0.1.1'])).toEqual([false]);
    });
  },
);
