import { expect, it } from 'vitest';
import { hasVote } from './arbiter-life.ts';
import { describeWorld, stepsOf } from './world.ts';

/** Longer than a change waits for the lock of a host. */
const SLOW_APT = 'DPkg::Pre-Invoke { "echo begun >>/run/installations; sleep 22"; };';

describeWorld('The first onboardings on an arbiter without qnetd', { isolation: 'per-customer' }, (world) => {
  it('all succeed, whether they are planned before its installation or during it', async () => {
    const { lab, inventory } = world();
    await lab.arbiter.run('cat >/etc/apt/apt.conf.d/99slow', { input: SLOW_APT });
    const installations = async (): Promise<string> => (await lab.arbiter.run('cat /run/installations || :')).stdout;
    const prepare = async (name: string) => (await inventory.another(name)).prepareArbiter();

    const early = Promise.all(['A', 'B', 'C', 'D', 'E', 'F'].map(prepare));
    await expect.poll(installations, { timeout: 120_000 }).not.toBe('');
    const [jobs, late] = await Promise.all([early, inventory.prepareArbiter()]);
    for (const job of [...jobs, late]) expect(job.state, stepsOf(job)).toBe('done');
    expect(await installations()).toBe('begun\n');
    expect((await lab.arbiter.run('pidof corosync-qnetd')).stdout.split(' ')).toHaveLength(7);
    expect((await lab.arbiter.run('find /var/lib/umpire -name "packages-*"')).stdout).toBe('');

    await inventory.onboard(await inventory.register('duo'));
    for (const node of lab.cluster('duo').nodes) expect(await hasVote(node)).toBe(true);
  });

  it('are still refused while somebody else runs apt', async () => {
    const { lab, inventory, client } = world();
    await lab.arbiter.run('rm /run/installations; systemd-run apt-get install --yes --reinstall libnss3-tools');
    await expect.poll(async () => (await lab.arbiter.run('cat /run/installations || :')).stdout).not.toBe('');
    const { arbiterId, customerId } = await inventory.another('G');
    const request = { kind: 'prepare-arbiter', arbiterId, options: { customerId }, dryRun: true };
    expect(await client.post('/v1/jobs', request)).toMatchObject({ findings: [{ code: 'package_manager_locked' }] });
  });
});
