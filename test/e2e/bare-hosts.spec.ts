import { expect, it } from 'vitest';
import { describeWorld, stepsOf, watched } from './world.ts';

describeWorld('Hosts with nothing installed, managed through sudo', { user: 'umpire' }, (world) => {
  it('installs corosync-qnetd on the arbiter and replaces the CA that the package made', async () => {
    const { inventory, lab } = world();
    expect((await lab.arbiter.run('dpkg-query -W corosync-qnetd', { allowFailure: true })).exitCode).not.toBe(0);
    const job = await inventory.prepareArbiter();
    expect(job.state, stepsOf(job)).toBe('done');
    expect(job.steps.map((step) => step.name)).toContain('install-packages');
    const database = await lab.arbiter.run('readlink /etc/corosync/qnetd/nssdb');
    expect(database.stdout).toMatch(/^nssdb\.umpire-/);
    // Debian's postinst creates a CA and its key there. It is set aside and unused.
    expect((await lab.arbiter.run('ls /etc/corosync/qnetd')).stdout).toMatch(/nssdb\.umpire-\S+\.before/);
    expect((await lab.arbiter.run('ls -A /var/lib/umpire', { allowFailure: true })).stdout.trim()).toBe('');
  });

  it('installs corosync-qdevice on both nodes and gives them their vote, with no inquorate moment (invariant 1)', async () => {
    const { inventory, client, lab } = world();
    // Like the enterprise repository of Proxmox VE without a subscription, this source makes `apt-get update` fail.
    const node = lab.host('raw-1');
    await node.writeFile('/etc/apt/sources.list.d/enterprise.list', 'deb http://10.77.0.3/enterprise bookworm main\n');
    expect(await node.run('apt-get update', { allowFailure: true })).toMatchObject({ exitCode: 100 });
    await node.run('rm -rf /var/lib/apt/lists/*');
    const id = await inventory.register('raw');
    const { result: job } = await watched(world(), ['raw'], () => inventory.onboard(id));
    expect(job.state, stepsOf(job)).toBe('done');
    expect(job.steps.filter((step) => step.name === 'install-packages').map((step) => step.state)).toEqual([
      'done',
      'done',
    ]);
    expect((await client.vote(id)).state).toBe('ok');
  });
});
