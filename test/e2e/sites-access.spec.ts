import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { User, type Ran, type Running } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import { BASTION_PORT, packetsSentDirectly } from '../lab/site.ts';
import { treeDiff } from '../lab/tree.ts';
import { printedKeysOf, untilVoted } from './arbiter-life.ts';
import { TUNNELS_ON } from './site-access.ts';
import { STRICTNESS } from './world.ts';

/** Each question starts the command. */
const PATIENTLY = { timeout: 180_000, interval: 4_000 };
const PROXY_PORT = 3128;

/** The packages are only unpacked, so this begins with what their installation does. */
const limitSshWithUfw = (host: LabHost): Promise<unknown> =>
  host.run(`set -e
    for tool in iptables iptables-restore ip6tables ip6tables-restore; do ln -sf xtables-nft-multi /usr/sbin/$tool; done
    cp /usr/share/ufw/iptables/*.rules /usr/share/ufw/ufw.conf /etc/ufw/
    sed -i 's/^IPV6=.*/IPV6=no/; s/^IPT_SYSCTL=.*/IPT_SYSCTL=/' /etc/default/ufw
    sed -i 's/^LOGLEVEL=.*/LOGLEVEL=off/' /etc/ufw/ufw.conf
    ufw limit 22/tcp && ufw allow 5403:5909/tcp && ufw --force enable`);

const startProxy = async (host: LabHost): Promise<void> => {
  await host.writeFile('/etc/tinyproxy.conf', `Port ${PROXY_PORT}\nConnectPort 443\nBasicAuth corp lab-only\n`);
  await host.run(`systemd-run -q --unit proxy tinyproxy -d -c /etc/tinyproxy.conf
    until ss -Hltn 'sport = :${PROXY_PORT}' | grep -q .; do sleep 0.1; done`);
};

/** Umpire reaches no host directly, not even the arbiter. That and the bastion have `ufw limit` on their SSH port. */
describe.skipIf(labObstacle() !== null)('Jump hosts and a proxy, by the command', { timeout: 600_000 }, () => {
  const user = new User({ ...TUNNELS_ON, UMPIRE_LISTEN: '127.0.0.1:0', UMPIRE_ARBITER_TESTS_CRON: 'off' });
  let lab: Lab;
  let service: Running;

  const passed = ({ exitCode, out, err }: Ran): string => {
    expect(exitCode, out + err).toBe(0);
    return out + err;
  };
  const succeeds = async (...args: string[]): Promise<string> => passed(await user.run(...args));
  const trusting = (): string[] => {
    const hostKeys = user.file('host-keys', printedKeysOf(lab.allHosts));
    return ['--yes', '--identity', lab.privateKey, '--host-keys', hostKeys];
  };
  const getsVote = async (site: string, work: () => Promise<unknown>): Promise<void> => {
    const sampler = lab.sampler([site]);
    await sampler.start();
    await work();
    await untilVoted(lab.cluster(site).nodes);
    (await sampler.stop()).assertNeverInquorate(STRICTNESS);
    expect(await packetsSentDirectly(lab.network)).toBe(0);
  };

  beforeAll(async () => {
    lab = await Lab.attach();
    await lab.partition(['controller'], ['arbiter']);
    await Promise.all([...[lab.arbiter, lab.bastion('bank')].map(limitSshWithUfw), startProxy(lab.bastion('corp'))]);
    service = user.start('serve');
    await service.says(/listening on/);
  });
  afterAll(async () => {
    await service.stop('SIGINT');
    user[Symbol.dispose]();
  });

  it('sets up an arbiter through a jump host whose account has no sudo', async () => {
    await lab.spareArbiter.run('chown -R nosudo /home/nosudo/.ssh');
    await succeeds('add', 'jump-host', `nosudo@${lab.spareArbiter.address}`, '--name', 'gate', ...trusting());
    await succeeds('add', 'arbiter', `root@${lab.arbiter.address}`, '--name', 'north', '--via', 'gate', ...trusting());
    await succeeds('add', 'customer', 'Corp');
    await succeeds('prepare', 'north', '--customer', 'Corp', '--yes');
    expect((await lab.arbiter.run("ss -Hltnp 'sport = :5410'")).stdout).toContain('corosync-qnetd');
  });

  it('invites a cluster through the HTTP proxy that is its only way to Umpire (invariants 1, 33)', async () => {
    const { nodes } = lab.cluster('corp');
    const directly = ['timeout', '2', 'bash', '-c', `exec 3<>/dev/tcp/${CONTROLLER_ADDRESS}/443`];
    for (const node of nodes) expect((await node.run(directly, { allowFailure: true })).exitCode).toBe(124);
    const proxy = `http://corp:lab-only@${lab.bastion('corp').address}:${PROXY_PORT}`;
    await getsVote('corp', async () => {
      const command = user.start('invite', '--customer', 'Corp', '--proxy', proxy, '--yes');
      await command.says(/Waiting for 2 nodes/);
      const lines = command.out.split('\n').filter((line) => line.includes('ssh '));
      for (const [index, node] of nodes.entries()) await node.run(['bash', '-c', lines[index] ?? 'false']);
      passed(await command.ended());
    });
  });

  it('reaches that cluster again after the proxy was restarted', async () => {
    const proxy = lab.bastion('corp');
    await proxy.run('systemctl stop proxy');
    await expect.poll(() => succeeds('tunnels'), PATIENTLY).toMatch(/absent[^]*absent/);
    await startProxy(proxy);
    await expect.poll(() => succeeds('tunnels'), PATIENTLY).toMatch(/connected[^]*connected/);
    await succeeds('rotate', 'Corp/office', '--yes');
  });

  it('onboards a cluster through a jump host of its customer (invariants 1, 33)', async () => {
    const bastion = `root@${await lab.site('bank').outsideAddress()}:${BASTION_PORT}`;
    await succeeds('add', 'jump-host', bastion, '--customer', 'Bank', '--name', 'bastion', ...trusting());
    expect(await succeeds('jump-hosts')).toMatch(/bastion[^]*gate|gate[^]*bastion/);
    const node = `root@${lab.host('bank-1').address}`;
    await getsVote('bank', () => succeeds('onboard', '--customer', 'Bank', '--via', 'bastion', node, ...trusting()));
  });

  it('shows both votes as ok, although ufw has rejected connections to the arbiter', async () => {
    for (const cluster of ['Corp/office', 'Bank/office'])
      await expect.poll(() => user.json('vote', cluster), PATIENTLY).toMatchObject({ state: 'ok' });
    expect((await lab.arbiter.run('iptables -nvxL ufw-user-limit')).stdout).toMatch(/^ *[1-9]\d* +\d+ REJECT/m);
  });

  it('replaces its SSH key on the hosts with ufw, and is not misled by the logins that it keeps open', async () => {
    const { items } = await user.json<{ items: { credentialId: string }[] }>('api', 'GET', 'arbiters');
    const credential = `ssh-credentials/${items[0]?.credentialId}`;
    await succeeds('api', 'POST', `${credential}/rotation`);
    // A finding would delay the next attempt by five minutes.
    const outcome = async () => {
      const { rotation } = await user.json<{ rotation: { findings: unknown[] } | null }>('api', 'GET', credential);
      return rotation === null ? 'ended' : (rotation.findings[0] ?? 'running');
    };
    await expect.poll(outcome, { ...PATIENTLY, timeout: 540_000 }).not.toBe('running');
    expect(await outcome()).toBe('ended');
  });

  const newLine = async (): Promise<string> => {
    const { lines } = await user.json<{ lines: string[] }>('invite', '--customer', 'Corp', '--new', '--no-wait');
    return lines[0] ?? 'false';
  };
  /** @returns what the host has printed */
  const isRefusedOn = async (host: LabHost, line: string): Promise<string> => {
    const files = ['/etc', '/root'];
    const before = await host.tree(files);
    const { exitCode, stderr } = await host.run(['bash', '-c', line], { allowFailure: true });
    expect([exitCode, treeDiff(before, await host.tree(files))], `${host.name}: ${stderr}`).toEqual([1, []]);
    return stderr;
  };

  it('refuses a customer’s line on the arbiter, its jump host, and the hosts of another customer (invariant 33)', async () => {
    await lab.heal();
    const line = await newLine();
    for (const host of [lab.arbiter, lab.spareArbiter])
      expect(await isRefusedOn(host, line)).toContain('belongs to an arbiter');
    for (const host of [lab.host('bank-1'), lab.bastion('bank')]) {
      const said = await isRefusedOn(host, line);
      expect(said).toContain('a host of another customer');
      expect(said).not.toMatch(/bank/i);
    }
    expect((await user.json<{ items: unknown[] }>('tunnels')).items).toHaveLength(2);
  });

  it.each([
    ['invitations', 'revoke', 'Corp'],
    ['invite', '--customer', 'Corp', '--cancel'],
  ])('refuses a line after umpire %s %s', async (...args) => {
    const line = await newLine();
    await succeeds(...args);
    expect(await isRefusedOn(lab.host('bank-1'), line)).toContain('has been revoked');
  });
});
