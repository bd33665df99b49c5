import { expect, it } from 'vitest';
import { runningQnetds } from './arbiter-life.ts';
import { describeManual, PATIENTLY } from './manual/describe-manual.ts';

describeManual('manual-arbiters', 'server', (manual) => {
  it('asks before a restart, patches and tests the arbiter', async () => {
    const { lab, reader } = manual;
    await manual.publishNames({
      'votes.msp.example': lab.arbiter.address,
      'arbiter-2.msp.example': lab.host('arbiter-2').address,
      'arbiter-3.msp.example': lab.host('arbiter-3').address,
      'standby.msp.example': lab.host('standby').address,
    });
    await manual.linkCommand();
    await reader.types('sudo umpire install');
    await manual.addArbiter();
    await reader.types(`umpire onboard --customer ACME root@${lab.host('pve-1').address}`);
    await reader.types('umpire wait arbiter-1 --for restart-safe');
    expect(await reader.follows('arbiters', 'umpire restart-safe')).toContain('Yes: 1 cluster');
    await reader.follows('arbiters', 'umpire maintenance');
    // As dpkg replaces a program. `site-upkeep` installs the package itself.
    await lab.arbiter.run('cd /usr/bin && cp -p corosync-qnetd new && mv new corosync-qnetd');
    await expect.poll(() => reader.sees('umpire status'), PATIENTLY).toContain('old program');
    expect(await reader.follows('arbiters', 'umpire rotate')).toContain('Restarted 1 of 1.');
    await reader.follows('arbiters', 'umpire test-arbiter');
    expect(await reader.follows('arbiters', 'umpire proofs')).toContain('ACME');
  });

  it('closes its port, and opens it again', async () => {
    const { lab, reader } = manual;
    const rules = async () => (await lab.arbiter.run('nft list ruleset')).stdout;
    await reader.follows('arbiters', 'umpire firewall');
    expect(await rules()).toContain('198.51.100.0/24');
    await reader.follows('arbiters', 'umpire firewall');
    expect(await rules()).toBe('');
  });

  it('changes the address that nodes dial', async () => {
    const { lab, reader } = manual;
    await reader.follows('arbiters', 'umpire vote-address');
    await reader.follows('arbiters', 'umpire campaign move --arbiter arbiter-1 --reason');
    expect(await manual.voteSourceOf('pve')).toBe('votes.msp.example:5410');
    await reader.types(`umpire vote-address arbiter-1 ${lab.arbiter.address}`);
  });

  it('rebuilds a lost arbiter', async () => {
    const { lab, reader } = manual;
    await lab.arbiter.powerOff();
    await expect.poll(() => reader.sees('umpire vote acme-pve'), PATIENTLY).toContain('at risk');
    await reader.follows('lost-arbiter', 'umpire rebuild');
    expect(await manual.voteSourceOf('pve')).toBe('arbiter-3.msp.example:5410');
  });

  it('promotes a standby', async () => {
    const { reader } = manual;
    await reader.follows('lost-arbiter', 'umpire add arbiter');
    await reader.follows('lost-arbiter', 'umpire test-standby');
    await reader.follows('lost-arbiter', 'umpire promote');
    expect(await manual.voteSourceOf('pve')).toBe('standby.msp.example:5410');
  });

  it('moves to another arbiter', async () => {
    const { lab, reader } = manual;
    await reader.follows('arbiters', 'umpire add arbiter');
    await reader.follows('arbiters', 'umpire rename');
    await reader.follows('arbiters', 'umpire campaign move --arbiter arbiter-1 --to');
    expect(await manual.voteSourceOf('pve')).toBe('arbiter-2.msp.example:5410');
    await reader.types('umpire remove standby');
    expect(await reader.follows('arbiters', 'umpire remove')).toContain('Deleted the arbiter arbiter-1.');
    expect(await runningQnetds(lab.host('standby'))).toBe(0);
  });
});
