import { expect, it } from 'vitest';

import { command } from './command.ts';
import { describeInOwnLab } from './own-lab.ts';
import { ARBITER_ADDRESS, REPOSITORY_ADDRESS } from './plan.ts';
import { BASTION_PORT, packetsSentDirectly } from './site.ts';

const CONNECT = 'exit !IO::Socket::INET->new(PeerAddr => shift, Timeout => shift)';
/** Only a connection that is expected to fail gets a time limit, because its packets may be dropped. */
const BRIEFLY = '2';

const connecting = (address: string, port: number, ...seconds: string[]): string[] => [
  'perl',
  '-MIO::Socket::INET',
  '-e',
  CONNECT,
  `${address}:${port}`,
  ...seconds,
];

describeInOwnLab('sites', { clusters: ['shop:1:443', 'bank:2:bastion'] }, (lab) => {
  const reaches = async (host: string, ...to: Parameters<typeof connecting>): Promise<boolean> =>
    (
      await lab()
        .host(host)
        .run(connecting(...to), { allowFailure: true })
    ).exitCode === 0;
  const controllerReaches = async (...to: Parameters<typeof connecting>): Promise<boolean> =>
    (await command(lab().network.inController(connecting(...to)), { allowFailure: true })).exitCode === 0;

  it('have equal addresses and cluster names, and still form a cluster each', async () => {
    for (const [name, nodes] of Object.entries({ 'shop-1': 1, 'bank-1': 2 })) {
      const { stdout } = await lab()
        .host(name)
        .run('corosync-cmapctl totem.cluster_name; corosync-quorumtool -s; ip a');
      expect(stdout).toMatch(new RegExp(`= office\\n[^]*Nodes: +${nodes}\\n[^]*inet 192.168.1.11/24`));
    }
  });

  it('let nothing in but the port of the bastion', async () => {
    expect(await packetsSentDirectly(lab().network)).toBe(0);
    expect(await controllerReaches('192.168.1.11', 22, BRIEFLY)).toBe(false);
    expect(await packetsSentDirectly(lab().network)).toBeGreaterThan(0);
    expect(await controllerReaches('10.77.1.1', BASTION_PORT, BRIEFLY)).toBe(false);
    expect(await controllerReaches('10.77.2.1', 22, BRIEFLY)).toBe(false);
    expect(await controllerReaches('10.77.2.1', BASTION_PORT)).toBe(true);
    expect(await reaches('bank-jump', '192.168.1.12', 22)).toBe(true);
  });

  it('let out everything, or only port 443', async () => {
    await lab().arbiter.run('systemd-run -q python3 -m http.server 443');
    await expect.poll(() => reaches('shop-1', ARBITER_ADDRESS, 443), { timeout: 30_000 }).toBe(true);
    expect(await reaches('shop-1', ARBITER_ADDRESS, 22, BRIEFLY)).toBe(false);
    expect(await reaches('bank-1', REPOSITORY_ADDRESS, 80)).toBe(true);
  });

  it.each(['drop', 'reset'] as const)('can lose the controller and keep the arbiter (%s)', async (how) => {
    await lab().site('bank').cutManagement(how);
    expect(await controllerReaches('10.77.2.1', BASTION_PORT, BRIEFLY)).toBe(false);
    expect(await reaches('bank-1', ARBITER_ADDRESS, 22)).toBe(true);
    await lab().heal();
    expect(await controllerReaches('10.77.2.1', BASTION_PORT)).toBe(true);
  });

  it('are seen at their outside address, which can change', async () => {
    expect(await lab().site('bank').changeAddress()).toBe('10.77.2.2');
    expect(await reaches('bank-1', ARBITER_ADDRESS, 22)).toBe(true);
    // journald does not know the unit of a process that has already ended.
    const log = async (): Promise<string> => (await lab().arbiter.run('journalctl -t sshd -o cat')).stdout;
    await expect.poll(log, { timeout: 30_000 }).toContain('10.77.2.2');
  });

  it('can be removed and added again', async () => {
    await lab().removeCluster('shop');
    await lab().addCluster('shop:1:nat');
    expect(await reaches('shop-1', ARBITER_ADDRESS, 22)).toBe(true);
  });
});
