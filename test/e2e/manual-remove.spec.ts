import { expect, it } from 'vitest';
import type { Running } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { hasVote } from './arbiter-life.ts';
import { describeManual, PATIENTLY } from './manual/describe-manual.ts';
import { pastingOn } from './two-servers.ts';

describeManual('manual-remove', 'server', (manual) => {
  const nodesOfBakery = (): LabHost[] => ['bakery', 'shop'].flatMap((name) => manual.lab.cluster(name).nodes);
  const printed = async (host: LabHost, command: string): Promise<string> =>
    (await host.run(command, { allowFailure: true })).stdout;
  const keysOnNodes = (): Promise<string[]> =>
    Promise.all(nodesOfBakery().map((node) => printed(node, 'sort -u /root/.ssh/authorized_keys')));
  const qnetdPorts = async (): Promise<string[]> =>
    [...new Set((await printed(manual.lab.arbiter, 'ss -Hltn')).match(/(?<=:)541\d\b/g))].sort();
  const tokenAnswer = (): Promise<string> =>
    manual.reader.sees(`UMPIRE_URL=${url} UMPIRE_TOKEN=${token} umpire whoami`);
  let keysBefore: string[], token: string, url: string, unusedCommand: string;

  it('has a customer with three clusters, one of them restricted and behind a router', async () => {
    const { lab, reader, server } = manual;
    await manual.publishNames({ 'umpire.msp.example': server.address });
    await manual.linkCommand();
    keysBefore = await keysOnNodes();
    await reader.types('sudo umpire install --tunnel-address umpire.msp.example');
    await manual.addArbiter();
    await reader.types(`umpire onboard --customer ACME root@${lab.host('pve-1').address}`);
    for (const node of ['bakery-1', 'works-1'])
      await reader.types(`umpire onboard --customer Bakery root@${lab.host(node).address}`);
    await reader.types('umpire invite --customer Bakery', { meanwhile: pastingOn(lab.cluster('shop').nodes) });
    await reader.types("ssh-keygen -q -t ed25519 -N '' -C anna -f .ssh/anna; umpire restrict office --key .ssh/anna");
    await reader.types('umpire status-page Bakery');
    ({ token, url } = JSON.parse(await reader.types('umpire colleagues add Berta --customer Bakery --json')));
    unusedCommand = /^.*umpire-setup\.sh.*$/m.exec(await reader.types('umpire invite --customer Bakery --no-wait'))![0];
    expect(await tokenAnswer()).toContain('Berta');
    expect(await qnetdPorts()).toEqual(['5410', '5411']);
    expect(await keysOnNodes()).not.toEqual(keysBefore);
  });

  it('changes nothing while one cluster is refused, which can be forgotten', async () => {
    const { lab, reader } = manual;
    await lab.removeCluster('works');
    const refusal = await reader.types('umpire remove --customer Bakery', { exitCode: 1 });
    expect(refusal).toMatch(/Nothing was changed[^]*works-pve: Refused[^]*umpire forget/);
    for (const node of nodesOfBakery()) expect(await hasVote(node), node.name).toBe(true);
    expect(await tokenAnswer()).toContain('Berta');
    await expect.poll(() => reader.sees('umpire forget works-pve --plan'), PATIENTLY).toContain('This would forget');
    expect(await reader.follows('remove', 'umpire forget')).toContain('Forgot works-pve');
  });

  it('is interrupted in the first job, and follows the removal to its end when it is run again', async () => {
    const { reader } = manual;
    const interrupt = async (removing: Running): Promise<void> => {
      await removing.says(/Sign this[^]*Remove Bakery\?[^]*\n {2}done /);
      removing.process.stdin.write('\u0003');
    };
    await reader.types('umpire remove --customer Bakery', { meanwhile: interrupt, exitCode: 130 });
    const out = await reader.follows('remove', 'umpire remove --customer');
    expect(out).toMatch(/is under way[^]*Waiting for a job[^]*Removed Bakery\./);
    expect(out).not.toContain('[y/N');
  });

  it('has left nothing on its hosts, and no way in for either side', async () => {
    const { lab, reader } = manual;
    const ofUmpire =
      'ls -d /etc/umpire-* /etc/corosync/qdevice/net/nssdb; systemctl list-units --no-legend "umpire*" | grep -v umpire-lab';
    for (const node of nodesOfBakery()) {
      expect(await printed(node, 'corosync-quorumtool -s')).toMatch(/^Flags: +(2Node )?Quorate( WaitForAll)? *$/m);
      expect(await node.readFile('/etc/corosync/corosync.conf')).not.toContain('device');
      await expect.poll(() => printed(node, ofUmpire), PATIENTLY).toBe('');
    }
    expect(await keysOnNodes()).toEqual(keysBefore);
    expect(await qnetdPorts()).toEqual(['5410']);
    expect(await tokenAnswer()).toContain('umpire login');
    expect((await lab.host('shop-1').run(['bash', '-c', unusedCommand], { allowFailure: true })).exitCode).not.toBe(0);
    expect(await reader.types('umpire customers -q')).toBe('ACME\n');
    expect(await manual.voteSourceOf('pve')).toBe(`${lab.arbiter.address}:5410`);
  });

  it('erases the history later', async () => {
    const { reader } = manual;
    const { items } = JSON.parse(await reader.types("umpire api GET 'jobs?kind=offboard'"));
    const history = (): Promise<string> => reader.types(`umpire api GET jobs/${items[0].id}/transcript`);
    expect(await history()).toContain('corosync');
    expect(await reader.follows('remove', 'umpire remove --customer')).toContain('erased its history');
    expect(await history()).not.toContain('corosync');
  });

  it('takes a vote away, and removes its cluster', async () => {
    const { lab, reader } = manual;
    await reader.follows('remove', 'umpire offboard');
    expect(await lab.host('pve-1').readFile('/etc/corosync/corosync.conf')).not.toContain('device');
    expect(await reader.follows('remove', 'umpire remove')).toContain('Umpire can no longer log in to its nodes.');
  });
});
