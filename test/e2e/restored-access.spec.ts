import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Conformance, Restrictions } from '../../client/umpire.ts';
import { User } from '../cli/user.ts';
import { command } from '../lab/command.ts';
import type { LabHost } from '../lab/host.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import { campaignDone, hostOf, untilVoted, type Replacement, type TestsView } from './arbiter-life.ts';
import type { JobView } from './client.ts';
import { copyDatabase, restoreCopy } from './restoring.ts';
import { TOKEN } from './service.ts';
import { handshakeOf } from './shown-certificates.ts';
import { describeWorld, stepsOf } from './world.ts';
import { refusedBy } from './wrong-host.ts';

const SOON = { timeout: 200_000, interval: 1_000 };
const QNETD = '/etc/corosync/qnetd';
const DEVICE = '/etc/corosync/qdevice';
const SIGNERS = '/etc/umpire-gate/signers';
const STOLEN = '/root/stolen';

const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');
const backUp = (host: LabHost, path: string) => host.run(`rm -rf /root/snapshot; cp -a ${path} /root/snapshot`);
const restore = async (host: LabHost, path: string): Promise<void> => {
  await host.run(`rm -r ${path}; cp -a /root/snapshot ${path}; sync`);
  await host.powerOff();
  await host.powerOn();
};

describeWorld('A restore (invariant 43)', { env: { UMPIRE_NODES_EVERY_SECONDS: '10' } }, (world) => {
  let user: User, anna: Signer, ben: Signer, clusterId: string, nodes: LabHost[];

  const path = (rest: string): string => `/v1/arbiters/${world().inventory.arbiterId}/${rest}`;
  const umpire = async (...args: string[]): Promise<string> => {
    const { exitCode, out, err } = await user.run(...args, '--yes');
    expect(exitCode, out + err).toBe(0);
    return out + err;
  };
  const signersOnNodes = (): Promise<string[]> =>
    Promise.all(nodes.map(async (node) => (await node.run(`cut -d ' ' -f 4 ${SIGNERS} | xargs`)).stdout.trim()));

  beforeAll(async () => {
    const { client, inventory, lab } = world();
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    [anna, ben] = [new Signer(user.home, 'anna'), new Signer(user.home, 'ben')];
    ({ nodes } = lab.cluster('duo'));
    done(await inventory.prepareArbiter());
    clusterId = await inventory.registerWithOwnKey('duo');
    done(await inventory.onboard(clusterId));
  }, 600_000);
  afterAll(() => user?.[Symbol.dispose]());

  it('of a standby brings no revoked certificate back when it takes over', async () => {
    const { client, inventory, lab } = world();
    const { arbiter, spareArbiter: standby } = lab;
    const thief = lab.host('duo-1');
    const { arbiterId, credentialId } = inventory;
    await client.post('/v1/arbiters', { name: 'standby', credentialId, ...hostOf(standby), standbyFor: arbiterId });
    const untilReady = () =>
      expect.poll(() => client.get<TestsView>(path('tests')), SOON).toMatchObject({ standby: { ready: true } });
    await untilReady();
    await backUp(standby, QNETD);
    await thief.run(`cp -rL ${DEVICE}/net/nssdb ${STOLEN}`);
    expect(await handshakeOf(lab, thief, 'duo', STOLEN)).toBe('accepted');
    done(await inventory.offboard(clusterId));
    done(await inventory.onboard(clusterId));
    await expect.poll(async () => (await client.run({ kind: 'sync-standby', arbiterId })).state, SOON).toBe('done');
    await untilReady();
    await restore(standby, QNETD);

    await backUp(lab.host('duo-2'), DEVICE);
    await arbiter.powerOff();
    await standby.run(`ip addr add ${arbiter.address}/16 dev eth0`);
    await command(lab.network.inController(['ip', 'neigh', 'flush', 'all']));
    for (const node of nodes) await node.run('ip neigh flush all');
    const promotion = { oldHostIsOff: true };
    const plan = () => client.post(path('promote-standby'), { ...promotion, dryRun: true });
    await expect.poll(plan, SOON).toMatchObject({ allowed: true });
    await campaignDone(client, (await client.post<Replacement>(path('promote-standby'), promotion)).campaignId);
    expect(await handshakeOf(lab, thief, 'duo', STOLEN)).toMatch(/ALERT/);
    expect(await handshakeOf(lab, thief, 'duo')).toBe('accepted');
  }, 600_000);

  it('of a node leaves it accepting the old host only for minutes', async () => {
    const { client, inventory, lab } = world();
    const node = lab.host('duo-2');
    await untilVoted(nodes);
    await expect.poll(() => refusedBy(node), SOON).toBe(1);
    const oldHosts = async () =>
      (await client.checked<Conformance>('arbiters', inventory.arbiterId)).checks.find(
        ({ code }) => code === 'old_hosts_harmless',
      )?.result;
    await expect.poll(oldHosts, SOON).toBe('met');
    expect((await node.run('certutil -L -d sql:/root/snapshot/net/nssdb')).stdout).not.toContain('p,,');
    await restore(node, DEVICE);
    await expect.poll(() => refusedBy(node), SOON).toBe(1);
  }, 600_000);

  it('of Umpire gives a removed signer no access, unless a person adds her', async () => {
    const { client, lab, service } = world();
    await untilVoted(nodes);
    await umpire('restrict', 'duo', '--key', anna.keyFile);
    await umpire('window', '--all', '--key', anna.keyFile);
    await umpire('restrict', '--add-signer', `${ben.keyFile}.pub`);
    await umpire('window', '--all', '--key', ben.keyFile);
    await copyDatabase(service, 'with-anna');
    await backUp(lab.host('duo-2'), SIGNERS);
    await umpire('restrict', '--remove-signer', 'anna', '--key', ben.keyFile);
    expect(await signersOnNodes()).toEqual(['ben', 'ben']);

    await restoreCopy(service, 'with-anna');
    const printed = await umpire('unfreeze');
    await umpire('restrict', '--sign', '--key', ben.keyFile);
    await umpire('window', '--all', '--key', ben.keyFile);
    await umpire('restrict', '--update');
    await umpire('restrict', 'duo');
    expect(await signersOnNodes()).toEqual(['ben', 'ben']);
    expect(printed).toContain('have dropped the signer "anna"');
    expect((await client.get<Restrictions>('/v1/restrictions')).signers).toMatchObject([{ name: 'ben' }]);
    await umpire('restrict', '--add-signer', `${anna.keyFile}.pub`);
    expect(await signersOnNodes()).toEqual(['ben anna', 'ben anna']);
    await umpire('restrict', '--remove-signer', 'anna', '--key', ben.keyFile);
  }, 600_000);

  it('of a node that accepts a removed signer is reported within minutes, and the advice ends that', async () => {
    const { client, lab } = world();
    const gateChecks = async () => {
      const { checks } = await client.get<Conformance>(`/v1/clusters/${clusterId}/conformance`);
      return checks.filter(({ code }) => code === 'gate_as_recorded').map(({ result }) => result);
    };
    // The check that follows the last job would find it too.
    const since = new Date().toISOString();
    const checkedAt = async () => (await client.get<Conformance>(`/v1/clusters/${clusterId}/conformance`)).checkedAt;
    await expect.poll(async () => ((await checkedAt()) ?? '') > since, SOON).toBe(true);
    await restore(lab.host('duo-2'), SIGNERS);
    await expect.poll(gateChecks, SOON).toEqual(['met', 'failed']);
    await umpire('restrict', 'duo');
    expect(await signersOnNodes()).toEqual(['ben', 'ben']);
  }, 600_000);
});
