import { expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import { expectAdvice } from './advice.ts';
import { untilVoted } from './arbiter-life.ts';
import type { Finding, JobView } from './client.ts';
import { CONF } from './hand-edits.ts';
import { untilTrueOn } from './node-moments.ts';
import { handshakesOf, shownIn } from './shown-certificates.ts';
import { describeWorld, stepsOf, watched } from './world.ts';

/** `old` runs Debian 12. `new` runs Debian 13 and is shaped like Proxmox VE 9. */
const CLUSTERS = ['old', 'new'];
const LOCKS = '/etc/pve/priv/lock';

describeWorld('Clusters on Debian 12 and 13, with an arbiter on Debian 13', {}, (world) => {
  const ids: string[] = [];

  const nodes = () => CLUSTERS.flatMap((name) => world().lab.cluster(name).nodes);
  const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');
  const onBoth = async (kind: string, options = {}) => {
    const run = () => Promise.all(ids.map((clusterId) => world().client.run({ kind, clusterId, options })));
    const { result, record } = await watched(world(), CLUSTERS, run);
    result.forEach(done);
    return record;
  };
  const handshakes = async (): Promise<string[]> => Object.values(await handshakesOf(world().lab, CLUSTERS));
  const ACCEPTED = Array.from({ length: 4 }, () => 'accepted');

  it('run the versions that Proxmox VE 9 has', async () => {
    const versions = await world().lab.host('new-1').run('dpkg-query -W corosync libnss3 openssh-server');
    expect(versions.stdout).toMatch(/corosync\t3\.1\.9[^]*libnss3\S*\t2:3\.110[^]*openssh-server\t1:10\./);
  });

  it('are onboarded, Proxmox VE under its lock (invariant 1)', async () => {
    const { inventory, lab } = world();
    done(await inventory.prepareArbiter());
    for (const name of CLUSTERS) ids.push(await inventory.register(name));
    const node = lab.host('new-1');
    // The lock is held until the rename returns, a second after the local file has changed.
    await Promise.all([untilTrueOn(node, `-d '${LOCKS}/file-corosync_conf'`), onBoth('onboard')]);
    await expect.poll(async () => (await node.run(`ls ${LOCKS}`)).stdout).toBe('');
    expect(await handshakes()).toEqual(ACCEPTED);
  });

  it('get back a device that a node has lost (invariant 1)', async () => {
    for (const name of CLUSTERS)
      await world()
        .lab.host(`${name}-2`)
        .run('systemctl disable --now corosync-qdevice; rm -rf /etc/corosync/qdevice/net/nssdb*');
    await onBoth('reconcile');
    await untilVoted(nodes());
  });

  it('get new certificates without losing the vote', async () => {
    const serials = async () => (await shownIn(world().lab, CLUSTERS)).slice(1).map(({ serial }) => serial);
    const before = await serials();
    expect((await onBoth('rotate')).withoutDeviceVote()).toEqual([]);
    expect((await serials()).filter((serial) => before.includes(serial))).toEqual([]);
    expect(await handshakes()).toEqual(ACCEPTED);
  });

  it('have a certificate revoked (invariant 27)', async () => {
    const { client } = world();
    await watched(world(), CLUSTERS, async () => {
      for (const clusterId of ids)
        done(await client.run({ kind: 'revoke', clusterId, options: { nodeId: 1, now: true } }));
    });
    expect((await handshakes()).map((verdict) => verdict === 'accepted')).toEqual([false, true, false, true]);
  });

  it('are off-boarded (invariant 1)', async () => {
    await onBoth('offboard');
    for (const node of nodes()) expect(await node.readFile(CONF)).not.toContain('device {');
  });

  it('are not changed while /etc/pve is read-only', async () => {
    const { lab, client } = world();
    await lab.host('new-1').run('systemctl stop corosync');
    const { findings } = await client.post<{ findings: Finding[] }>('/v1/jobs', {
      kind: 'onboard',
      clusterId: ids[1],
      dryRun: true,
    });
    await lab.host('new-1').run('systemctl start corosync');
    await untilFormed(lab.cluster('new').nodes);
    expectAdvice(findings, { pve_not_in_step: /read-only/ });
  });

  it('say so when sshd blocks the service after failed logins', async () => {
    const { lab, client } = world();
    const node = lab.host('new-1');
    const plan = () =>
      client.post<{ allowed: boolean; findings: Finding[] }>('/v1/jobs', {
        kind: 'onboard',
        clusterId: ids[1],
        dryRun: true,
      });
    await node.run('mv /root/.ssh /root/.ssh-away');
    await expect
      .poll(async () => JSON.stringify((await plan()).findings), { timeout: 60_000 })
      .toMatch(/ssh_turned_away/);
    await node.run('mv /root/.ssh-away /root/.ssh');
    await expect.poll(plan, { timeout: 180_000, interval: 5_000 }).toMatchObject({ allowed: true });
  });
});
