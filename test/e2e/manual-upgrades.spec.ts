import { expect, it } from 'vitest';
import type { Running } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { describeManual, PATIENTLY } from './manual/describe-manual.ts';

/* The lab has no mirror of another release, so the hosts only reboot where the pages upgrade them. */
describeManual('manual-upgrades', 'arbiter', (manual) => {
  const voteSource = (): string => `${manual.lab.arbiter.address}:5410`;

  it('upgrades the nodes', async () => {
    const { lab, reader } = manual;
    const node = lab.host('pve-2');
    await manual.linkCommand();
    await reader.types('sudo umpire install');
    await manual.addArbiter();
    await reader.types(`umpire onboard --customer ACME root@${node.address}`);

    await reader.follows('upgrade-proxmox', 'umpire reconcile');
    const rebootInTurn = async (patch: Running, host: LabHost): Promise<void> => {
      await patch.says(new RegExp(`${host.name}\\] Waiting until the node`));
      await host.powerOff();
      await expect.poll(() => reader.sees('umpire vote acme-pve'), PATIENTLY).toContain('2 of 3 votes');
      await host.powerOn();
    };
    const printed = await reader.follows('upgrade-proxmox', 'umpire patch', {
      replace: ['ssh root@', 'echo '],
      meanwhile: (patch) => Promise.all(lab.cluster('pve').nodes.map((host) => rebootInTurn(patch, host))),
    });
    expect(printed).toContain('acme-pve (ACME): patched');
    expect(await manual.voteSourceOf('pve')).toBe(voteSource());
  });

  it('upgrades the server', async () => {
    const { server, reader } = manual;
    await reader.follows('upgrade-debian', 'sudo umpire backup');
    await reader.follows('upgrade-debian', 'umpire maintenance');
    // Only the lab can start a host again.
    await reader.follows('upgrade-debian', 'umpire wait', { replace: ['systemctl reboot', 'sync'] });
    await server.powerOff();
    await server.powerOn();
    await expect.poll(() => reader.sees('umpire wait acme-pve && echo voted'), PATIENTLY).toContain('voted\n');
    await reader.follows('upgrade-debian', 'umpire status');
    await reader.follows('upgrade-debian', 'umpire conformance');
    await reader.follows('upgrade-debian', 'umpire maintenance cancel');
    expect(await manual.voteSourceOf('pve')).toBe(voteSource());
  });
});
