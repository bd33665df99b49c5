/** @module-tag thorough */
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Restore } from '../../../client/umpire.ts';
import { AdoptCluster } from '../../../src/backups/adopt-cluster.ts';
import { adopted } from '../../../src/backups/rules/differences.ts';
import { TunnelAccess } from '../../../src/inventory/tunnels/tunnel-access.ts';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { report, told } from '../../unit/corosync/facts/frames.ts';
import { startApp, type TestApp } from '../app.ts';
import { created, FINGERPRINT, startJobsApp } from '../changes/jobs-app.ts';
import { addressOf, ARBITER_ADDRESS, CLUSTER_NAME } from '../fake-cluster.ts';
import { CallingFleet, SLOWLY } from '../records/calling-fleet.ts';
import { addCustomers, answerSlowly } from './slow-fleet.ts';

const latest = async (app: TestApp): Promise<Restore> => (await app.admin.get('/v1/restore').expect(200)).body;

const compare = async (app: TestApp): Promise<Restore> => {
  await app.admin.post('/v1/restore').expect(202);
  await app.tick('compare-restored-hosts');
  return latest(app);
};

const notCompared = ({ unresolved }: Restore) => unresolved.filter(({ code }) => code === 'restore_not_compared');

it('the comparison after a restore names the customer in all that it says about a cluster', async () => {
  const app = await startJobsApp();
  onTestFinished(() => app.close());
  app.ssh.answer = ({ address }) => Promise.reject(new SshFailure('ssh_unreachable', address));
  const moved = adopted(CLUSTER_NAME, 'It has moved.');
  vi.spyOn(app.umpire.app.get(AdoptCluster), 'run').mockResolvedValue([moved]);
  await app.admin.post('/v1/restore').expect(202);
  await app.tick('compare-restored-hosts');
  const { body } = await app.admin.get('/v1/restore').expect(200);
  const node = `${CLUSTER_NAME} (${addressOf(1)})`;
  expect(body.unresolved).toContainEqual(
    expect.objectContaining({
      subject: node,
      message: expect.stringContaining(`The customer/${node} could not be compared`),
    }),
  );
  expect(body.adopted).toMatchObject([
    { subject: CLUSTER_NAME, message: `The customer/${CLUSTER_NAME}: It has moved.` },
  ]);
});

it('the comparison reads customers side by side, with few logins to their arbiter', async () => {
  const app = await startJobsApp();
  onTestFinished(() => app.close());
  await addCustomers(app, 30);
  const traffic = answerSlowly(app, { loginMs: 0, commandMs: 100 });
  expect(notCompared(await compare(app))).toEqual([]);
  expect(Object.fromEntries(traffic.most)).toMatchObject({
    nodes: 48,
    login: 1,
    'gather-certificates.sh': 4,
    'look-revocations.sh': 4,
  });
  expect(traffic.arbiterLogins).toBe(9);
});

describe('Umpire, restored on the standby of the server that was also the arbiter', () => {
  const STANDBY = { name: 'second', address: '192.0.2.201', hostKeyFingerprint: `SHA256:${'1'.repeat(42)}A` };
  const PROMOTE = 'umpire promote north --old-host-is-off';

  /** @param offered the key that answers at the arbiter's address */
  const restoredOn = async (offered: string, standby: 'parked' | 'started' | 'silent', isOldHostOn = false) => {
    const app = await startJobsApp();
    onTestFinished(() => app.close());
    const { admin, arbiterId, credentialId, hosts, ssh } = app;
    await app.ended(await app.onboard());
    await created(admin, '/v1/arbiters', { ...STANDBY, credentialId, standbyFor: arbiterId });
    const local = { address: '127.0.0.1', voteAddress: ARBITER_ADDRESS, hostKeyFingerprint: FINGERPRINT };
    await admin.patch(`/v1/arbiters/${arbiterId}`).set('If-Match', '*').send(local).expect(200);
    hosts.cluster.arbiterIsDown = !isOldHostOn;
    ssh.shown.set(local.address, offered);
    const instances = told(standby === 'started' ? `stock link nssdb.umpire-${arbiterId}\n` : '');
    hosts.before('look-traces.sh', ({ args }) => told(report({ instances }, args[0])));
    hosts.before('look-clients.sh', ({ args }) => told(report({ clients: told('') }, args[0])));
    hosts.before('gather-certificates.sh', ({ args }) => told(report({ certificates: told('') }, args[0])));
    ssh.answer = (target, options) => {
      const { address } = target;
      if (address === local.address) return Promise.reject(new SshFailure('host_key_mismatch', address, { offered }));
      if (address === STANDBY.address && standby === 'silent')
        return Promise.reject(new SshFailure('ssh_unreachable', address));
      return hosts.connect(target, options);
    };
    const adopt = vi.spyOn(app.umpire.app.get(AdoptCluster), 'run').mockResolvedValue([]);
    const { unresolved } = await compare(app);
    return { app, adopt, advice: unresolved.find(({ subject }) => subject === 'north')?.message ?? '' };
  };

  it('says that no node has the vote, and advises the promotion, as does the status (invariant 40)', async () => {
    const { app, adopt, advice } = await restoredOn(STANDBY.hostKeyFingerprint, 'parked');
    expect(advice).toContain('its standby "second", whose qnetds are not started');
    expect(advice).toContain(`connected to ${ARBITER_ADDRESS}: 0 of the 2`);
    expect(advice).toContain(PROMOTE);
    expect(advice).not.toContain('rebuild');
    expect(adopt, 'the promotion starts from the records of the clusters').toHaveBeenCalledOnce();
    await app.tick('look-at-arbiter', 'look-at-nodes');
    const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/vote`).expect(200);
    expect(JSON.stringify(body)).toContain(PROMOTE);
    expect(JSON.stringify(body)).not.toContain('umpire rebuild');
  });

  it('counts the nodes that the old host still serves', async () => {
    expect((await restoredOn(STANDBY.hostKeyFingerprint, 'parked', true)).advice).toContain(': 2 of the 2');
  });

  it('does not call the qnetds stopped if they run, or could not be read', async () => {
    const { advice } = await restoredOn(STANDBY.hostKeyFingerprint, 'started');
    expect(advice).toMatch(/whose qnetds are started.*POST restore/);
    expect((await restoredOn(STANDBY.hostKeyFingerprint, 'silent')).advice).toContain('which could not be read');
  });

  it('advises the rebuild if the server is another one after all', async () => {
    const { advice } = await restoredOn(`SHA256:${'2'.repeat(42)}A`, 'parked');
    expect(advice).toContain('umpire rebuild north --old-host-is-off');
  });
});

it('the comparison waits for the nodes that call in, but only just after a start', { tags: ['sshd'] }, async () => {
  await using fleet = await CallingFleet.start(startApp);
  const node = await fleet.enrol('pve-1');
  const { id: via, address } = await fleet.tunnelOf(node);
  const { app, customerId } = fleet;
  const credentialId = await created(app.admin, '/v1/ssh-credentials', { name: 'c', user: 'root', generate: true });
  const arbiter = { name: 'north', address: ARBITER_ADDRESS, credentialId };
  const arbiterId = await created(app.admin, '/v1/arbiters', arbiter);
  const nodes = [
    { address, via, credentialId, hostKeyFingerprint: node.fingerprint },
    { address: addressOf(2), credentialId },
  ];
  await created(app.admin, '/v1/clusters', { customerId, arbiterId, name: CLUSTER_NAME, kind: 'corosync', nodes });
  const statesAtLogin: string[] = [];
  app.ssh.answer = async (target) => {
    statesAtLogin.push(...(await app.umpire.app.get(TunnelAccess).states([via])));
    throw new SshFailure('ssh_authentication_failed', target.address);
  };
  const comparedAfter = async (end: () => unknown): Promise<void> => {
    await fleet.disconnect(node);
    await app.admin.post('/v1/restore').expect(202);
    await sleep(1_000);
    expect(await latest(app)).toMatchObject({ comparedAt: null });
    await end();
    await expect.poll(async () => (await latest(app)).comparedAt, SLOWLY).not.toBeNull();
  };
  await comparedAfter(() => node.run('systemctl restart'));
  expect(statesAtLogin).toEqual(['connected']);
  await comparedAfter(() => app.clock.advance(MINUTE_MS));
  expect(statesAtLogin).toEqual(['connected', 'absent']);
  expect(notCompared(await compare(app))).not.toEqual([]);
});
