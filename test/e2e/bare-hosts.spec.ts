import { beforeAll, expect, it } from 'vitest';
import { until } from '../lab/waiting.ts';
import { doneSafely, DYING_MAIN, offboardCleanly, remember, undoneAt, type ExpectAsBefore } from './as-before.ts';
import type { JobView } from './client.ts';
import { describeWorld, stepsOf } from './world.ts';

/** For a step whose host drops packets: 20 s to notice the silence, plus one retry with 10 s to connect. */
const STEP_MS = 60_000;
/** Until the job ends: six undo attempts with 10 s each to connect, and 16 s between them. */
const END_MS = 150_000;

describeWorld('Hosts with nothing installed, managed through sudo', { user: 'umpire', main: DYING_MAIN }, (world) => {
  let clusterId = '';
  let expectAsAtFirst: ExpectAsBefore;

  beforeAll(async () => {
    const { inventory, lab } = world();
    // Like the enterprise repository of Proxmox VE without a subscription, this source makes `apt-get update` fail.
    await lab
      .host('raw-1')
      .writeFile('/etc/apt/sources.list.d/enterprise.list', 'deb http://10.77.0.3/enterprise bookworm main\n');
    clusterId = await inventory.register('raw');
    expectAsAtFirst = await remember(lab, 'raw');
  });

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

  it('removes the packages again if a later step fails (invariants 1, 9, 13)', async () => {
    const { inventory, service } = world();
    await undoneAt(world(), 'raw', 'start-qdevice', () => inventory.onboard(clusterId));
    await service.restart();
    await expectAsAtFirst();
  });

  it('installs corosync-qdevice on both nodes and gives them their vote, with no inquorate moment (invariant 1)', async () => {
    const { inventory, client, lab } = world();
    const node = lab.host('raw-1');
    expect(await node.run('apt-get update', { allowFailure: true })).toMatchObject({ exitCode: 100 });
    await node.run('rm -rf /var/lib/apt/lists/*');
    const job = await doneSafely(world(), 'raw', () => inventory.onboard(clusterId));
    expect(job.steps.filter((step) => step.name === 'install-packages').map((step) => step.state)).toEqual([
      'done',
      'done',
    ]);
    expect((await client.vote(clusterId)).state).toBe('ok');
  });

  it('removes the packages in an off-boarding, if asked to (invariants 1, 2, 9, 13, 27)', async () => {
    await offboardCleanly(world(), 'raw', clusterId, { removePackages: true });
    await expectAsAtFirst();
  });

  it('a host that drops packets while a long command runs on it ends the step within a minute and the job within two and a half; once it is back, everything is undone (invariant 28)', async () => {
    const { lab, client } = world();
    const { id } = await client.post<JobView>('/v1/jobs', { kind: 'onboard', clusterId });
    const { address } = lab.host('raw-2');
    const step = async () =>
      (await client.job(id)).steps.find(({ name, subject }) => name === 'install-packages' && subject === address);
    await until('the installation runs', async () => (await step())?.state === 'running', { everyMs: 50 });
    await lab.blackHole('raw-2');
    const begun = performance.now();

    await expect.poll(step, { timeout: STEP_MS, interval: 1_000 }).toMatchObject({
      state: expect.not.stringMatching(/^running$/),
      finding: { code: expect.stringMatching(/^ssh_(connection_lost|connect_timeout)$/) },
    });

    const frozen = await client.jobEnd(id, { timeoutMs: END_MS });
    expect(frozen.state, stepsOf(frozen)).toBe('frozen');
    expect(performance.now() - begun).toBeLessThan(END_MS);

    await lab.heal();
    await client.post(`/v1/jobs/${id}/retry`);
    const ended = await client.jobEnd(id, { timeoutMs: END_MS });
    expect(ended.state, stepsOf(ended)).toBe('undone');
  });
});
