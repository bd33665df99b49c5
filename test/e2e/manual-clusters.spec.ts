import { expect, it } from 'vitest';
import { hasVote, printedKeysOf } from './arbiter-life.ts';
import { describeManual, PATIENTLY, type Manual } from './manual/describe-manual.ts';
import { exampleOn } from './manual/pages.ts';
import { holdReload } from './held-command.ts';

/** Starts a job, and freezes Umpire while it is in the middle of a step. */
const freezeJob = async ({ lab, reader }: Manual, command: string, freeze: () => Promise<unknown>): Promise<void> => {
  const reloads = await Promise.all(lab.cluster('pve').nodes.map(holdReload));
  await reader.types(`${command} --yes --detach`);
  await Promise.any(reloads.map((reload) => reload.reached()));
  await freeze();
  await expect.poll(() => reader.sees('umpire jobs --state frozen -q'), PATIENTLY).toBe('acme-pve\n');
  for (const reload of reloads) await reload.fail();
  // On a slow machine the held write is killed under the lock of Proxmox VE, which then expires after two minutes.
  await lab.host('pve-1').run('echo 121 >/etc/pve/.age-locks');
};

describeManual('manual-clusters', 'server', (manual) => {
  const certificateOf = async (name: string): Promise<string> =>
    (await manual.lab.host(name).run("certutil -L -d /etc/corosync/qdevice/net/nssdb -n 'Cluster Cert' -a")).stdout;

  it('adds one cluster, a sheet, and a fleet file', async () => {
    const { lab, reader } = manual;
    await manual.publishNames({
      'pve-1.acme.example': lab.host('pve-1').address,
      'bakery-1.example': lab.host('bakery-1').address,
      'ha-1.clinic.example': lab.host('ha-1').address,
    });
    await manual.linkCommand();
    await reader.types('sudo umpire install');
    await manual.addArbiter();
    expect(await reader.follows('add-clusters', 'umpire onboard')).toContain('acme-pve (ACME) has its vote');
    await reader.saves('clusters.csv', exampleOn('add-clusters', 'csv'));
    expect(await reader.follows('add-clusters', 'umpire import')).toContain('bakery-1.example');
    expect(await reader.follows('add-clusters', 'umpire import')).toContain('bakery-pve (Bakery) has its vote');
    await reader.follows('add-clusters', 'umpire export');
    expect(await reader.follows('add-clusters', 'umpire apply')).toMatch(/nothing/i);
    await reader.types(`umpire onboard --customer Works root@${lab.host('works-1').address} --accept-odd-node-risk`);
  });

  it('adds a cluster with sbd', async () => {
    const { lab, reader } = manual;
    expect(await reader.follows('watchdogs', 'umpire onboard')).toContain('ha (Clinic) has its vote');
    expect(await lab.host('ha-2').readFile('/etc/default/sbd')).toMatch(/^SBD_WATCHDOG_TIMEOUT=35$/m);
    await reader.types('umpire remove ha');
    await lab.removeCluster('ha');
  });

  it('announces a reboot', async () => {
    const { reader } = manual;
    expect(await reader.follows('nodes', 'umpire what-if')).toContain('keeps quorum on pve-1');
    await reader.follows('nodes', 'umpire maintenance acme-pve');
    expect(await reader.follows('nodes', 'umpire maintenance list')).toContain('kernel update');
    await reader.follows('nodes', 'umpire maintenance cancel');
    expect(await reader.types('umpire maintenance list')).not.toContain('kernel update');
  });

  it('patches a cluster', async () => {
    const { reader } = manual;
    // The lab has no updates and no Ansible, and its hosts cannot reboot themselves.
    const withoutReboot = (beginning: string): string =>
      reader.takes('nodes', beginning).replace(' -- ', ' --no-reboot --again -- ');
    expect(await reader.follows('nodes', 'umpire patch --customer ACME --plan')).toContain('acme-pve (ACME): ready');
    const bySsh = withoutReboot('umpire patch acme-pve')
      .replace('ssh ', 'ssh -o StrictHostKeyChecking=accept-new ')
      .replace(/"apt-get.*"/, 'hostname');
    expect((await reader.types(bySsh)).match(/(?<=\] \| )pve-\d$/gm)?.toSorted()).toEqual(['pve-1', 'pve-2']);
    const byAnsible = withoutReboot('umpire patch --customer ACME --yes').replace('ansible-playbook', 'echo');
    expect((await reader.types(byAnsible)).match(/\| update\.yaml -i \S+, -e ansible_port=22$/gm)).toHaveLength(2);
    expect(await reader.follows('nodes', 'umpire locks')).toContain('No reboot lock is held.');
  });

  it('reconciles a cluster, and takes a dead node out', async () => {
    const { lab, reader } = manual;
    await lab.host('pve-2').run('systemctl disable --now corosync-qdevice');
    await reader.follows('nodes', 'umpire reconcile acme-pve');
    expect(await hasVote(lab.host('pve-2'))).toBe(true);
    await lab.host('works-3').powerOff();
    await expect
      .poll(async () => (await lab.host('works-1').run('corosync-quorumtool -s', { allowFailure: true })).stdout)
      .toMatch(/^Nodes: +2$/m);
    await reader.follows('nodes', 'umpire reconcile works-pve');
    expect(await lab.host('works-1').readFile('/etc/corosync/corosync.conf')).not.toContain('works-3');
  });

  it('confirms a new host key', async () => {
    const { lab, reader } = manual;
    const key = '/etc/ssh/ssh_host_ed25519_key';
    const renewed = await lab
      .host('works-2')
      .run(
        `rm ${key}*; ssh-keygen -q -t ed25519 -N '' -f ${key}; systemctl restart ssh; pkill -f '^sshd: root' ; ssh-keygen -lf ${key}`,
      );
    await expect.poll(() => reader.sees('umpire keys'), PATIENTLY).toContain('CHANGED');
    expect(await reader.follows('nodes', 'umpire keys')).toContain(lab.host('works-2').address);
    await reader.saves('keys.txt', printedKeysOf([lab.host('works-1')]) + renewed.stdout);
    expect(await reader.follows('nodes', 'umpire keys confirm')).toContain('confirmed');
  });

  it('forgets a cluster that no longer exists', async () => {
    const { lab, reader } = manual;
    await lab.removeCluster('works');
    await expect.poll(() => reader.sees('umpire forget works-pve --plan'), PATIENTLY).toContain('This would forget');
    expect(await reader.types('umpire forget works-pve')).toContain('Forgot works-pve');
  });

  it('renews certificates', async () => {
    const { reader } = manual;
    expect(await reader.follows('certificates', 'umpire renewals')).toContain('by itself');
    expect(await reader.follows('certificates', 'umpire certificates')).not.toContain('expired');
    const before = await certificateOf('pve-1');
    await reader.follows('certificates', 'umpire rotate acme-pve');
    expect(await certificateOf('pve-1')).not.toBe(before);
    await reader.follows('certificates', 'umpire rotate arbiter-1');
    const beforeCampaign = await certificateOf('bakery-1');
    await reader.follows('certificates', 'umpire campaign rotate');
    expect(await certificateOf('bakery-1')).not.toBe(beforeCampaign);
  });

  it('revokes a certificate, and replaces a CA', async () => {
    const { lab, reader } = manual;
    await reader.follows('certificates', 'umpire revoke');
    expect(await hasVote(lab.host('pve-2'))).toBe(false);
    await reader.types('umpire rotate acme-pve');
    await reader.follows('certificates', 'umpire campaign ca-rollover');
    expect(await manual.voteSourceOf('pve')).toBe(`${lab.arbiter.address}:5410`);
  });

  it('replaces the key file', async () => {
    const { reader } = manual;
    await reader.follows('certificates', 'sudo sh');
    await reader.follows('certificates', 'sudo sed');
    await reader.follows('certificates', 'umpire api POST sealing');
    expect(await reader.follows('certificates', 'umpire api GET sealing')).toContain('"sealed": 0');
    await reader.types("sudo sed -i '$d' /etc/umpire-kek; sudo systemctl restart umpire; umpire verify acme-pve");
  });

  it('freezes a job, and continues it', async () => {
    const { lab, reader } = manual;
    const config = await lab.host('pve-1').readFile('/etc/corosync/corosync.conf');
    await freezeJob(manual, 'umpire offboard acme-pve', () => reader.follows('jobs', 'umpire freeze'));
    await reader.follows('jobs', 'umpire unfreeze');
    expect(await reader.follows('jobs', 'umpire jobs')).toContain('acme-pve');
    expect(await reader.follows('jobs', 'umpire log', { exitCode: 4 })).toContain('gather-node');
    expect(await reader.follows('jobs', 'job=')).toBe(config);
    await reader.follows('jobs', 'umpire retry');
    expect(await hasVote(lab.host('pve-1'))).toBe(false);
  });

  it('gives a job up', async () => {
    const { lab, reader } = manual;
    await reader.types('umpire onboard acme-pve');
    await freezeJob(manual, 'umpire offboard acme-pve', () => reader.types('umpire freeze a test'));
    await reader.types('umpire unfreeze');
    // The reload that was held has failed.
    await lab.host('pve-1').run('corosync-cfgtool -R');
    await reader.follows('jobs', 'umpire abandon');
    await reader.follows('jobs', 'umpire reconcile');
    expect(await manual.voteSourceOf('pve')).toBe(`${lab.arbiter.address}:5410`);
  });

  it('chooses lifetimes and hours', async () => {
    const { reader } = manual;
    expect(await reader.follows('certificates', 'umpire renewals set --lifetime')).toMatch(
      /last 90 days.*Europe\/Paris/s,
    );
    expect(await reader.follows('certificates', 'umpire renewals set --customer')).toContain('weekdays 22:00-01:00');
  });
});
