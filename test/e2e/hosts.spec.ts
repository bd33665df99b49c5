import { chmodSync, copyFileSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { User, type Ran, type Running } from '../cli/user.ts';
import { command } from '../lab/command.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { printedKeysOf } from './arbiter-life.ts';

const HOST_KEY = '/etc/ssh/ssh_host_ed25519_key';

/**
 * `ufw limit 22/tcp` rejects the sixth connection in 30 s, and rejected ones count too. This is stricter: it starts counting anew only
 * after 30 s without a connection. The suite `sites-access` has ufw itself, which needs a download.
 */
const UFW_LIMIT = `table ip rate_limit {
  set one { type ipv4_addr; flags dynamic, timeout; timeout 30s; }
  set two { type ipv4_addr; flags dynamic, timeout; timeout 30s; }
  set three { type ipv4_addr; flags dynamic, timeout; timeout 30s; }
  set four { type ipv4_addr; flags dynamic, timeout; timeout 30s; }
  set five { type ipv4_addr; flags dynamic, timeout; timeout 30s; }
  chain fresh {
    ip saddr @five update @five { ip saddr } counter reject
    ip saddr @four update @five { ip saddr }
    ip saddr @three update @four { ip saddr }
    ip saddr @two update @three { ip saddr }
    ip saddr @one update @two { ip saddr }
    update @one { ip saddr }
  }
  chain in { type filter hook input priority 0; tcp dport 22 tcp flags syn jump fresh; }
}
`;

const configureSshd = (host: LabHost, settings: string): Promise<unknown> =>
  host.run('cat >/etc/ssh/sshd_config.d/00-site.conf && systemctl reset-failed && systemctl restart ssh', {
    input: `${settings}\n`,
  });

const cloneHostKey = async (from: LabHost, to: LabHost): Promise<void> => {
  for (const path of [HOST_KEY, `${HOST_KEY}.pub`]) await to.writeFile(path, await from.readFile(path), 0o600);
  await configureSshd(to, '');
};

describe.skipIf(labObstacle() !== null)('Hosts as people have them', { timeout: 600_000 }, () => {
  const user = new User({ UMPIRE_LISTEN: '127.0.0.1:0', UMPIRE_ARBITER_TESTS_CRON: 'off' });
  let lab: Lab;
  let service: Running;

  beforeAll(async () => {
    lab = await Lab.attach();
    mkdirSync(join(user.home, '.ssh'));
    service = user.start('serve');
    await service.says(/listening on/);
  });
  afterAll(async () => {
    expect((await service.stop('SIGINT')).exitCode).toBe(0);
    user[Symbol.dispose]();
  });

  const succeeded = ({ exitCode, out, err }: Ran): string => {
    expect(exitCode, out + err).toBe(0);
    return out + err;
  };
  const failed = ({ exitCode, out, err }: Ran): string => {
    expect(exitCode, out + err).toBe(1);
    return out + err;
  };
  const trusting = (): string[] => ['--yes', '--host-keys', user.file('host-keys', printedKeysOf(lab.allHosts))];
  const onboard = (customer: string, node: string, key = lab.privateKey): Promise<Ran> =>
    user.run('onboard', '--customer', customer, '--arbiter', lab.arbiter.address, node, '-i', key, ...trusting());
  const expectVotes = async (cluster: string): Promise<void> => {
    for (const node of lab.cluster(cluster).nodes)
      expect((await node.run('corosync-quorumtool -s')).stdout).toMatch(/Total votes: +3/);
  };

  it('an sshd without a common key exchange is told which ones Umpire speaks', async () => {
    const one = lab.host('duo-1');
    const two = lab.host('duo-2');
    for (const node of [one, two]) {
      await configureSshd(node, 'KexAlgorithms sntrup761x25519-sha512@openssh.com');
      expect(failed(await onboard('ACME', `root@${one.address}`))).toMatch(
        new RegExp(`${node.address}.*key exchange.*curve25519-sha256`),
      );
      await configureSshd(node, 'KexAlgorithms sntrup761x25519-sha512@openssh.com,curve25519-sha256');
    }
  });

  it("what the user's own ssh or the host says is shown", async () => {
    const node = lab.host('pair-1');
    const open = join(user.home, 'open-key');
    copyFileSync(lab.privateKey, open);
    chmodSync(open, 0o644);
    const login = `root@${node.address}`;
    expect(failed(await onboard('Baker', login, 'mistyped'))).toContain('Identity file mistyped not accessible');
    expect(failed(await onboard('Baker', login, open))).toMatch(/Permissions 0644 .* are too open/);
    await configureSshd(node, `ForceCommand echo 'Please login as the user "debian".'`);
    expect(failed(await onboard('Baker', login))).toContain('Please login as the user "debian".');
    await configureSshd(node, '');
  });

  it('sudo that wants a terminal, or is missing, is named', async () => {
    const node = lab.host('pair-1');
    await node.run('chown umpire /home/umpire/.ssh/authorized_keys');
    await node.writeFile('/etc/sudoers.d/tty', 'Defaults requiretty\n', 0o440);
    expect(failed(await onboard('Baker', `umpire@${node.address}`))).toMatch(/!requiretty.*you must have a tty/);
    await node.run('rm /etc/sudoers.d/tty && mv /usr/bin/sudo /usr/bin/sudo.away');
    expect(failed(await onboard('Baker', `umpire@${node.address}`))).toContain('sudo is not installed');
    await node.run('mv /usr/bin/sudo.away /usr/bin/sudo');
  });

  it('an arbiter without apt or systemd is refused before any job', async () => {
    const tools = ['/usr/bin/apt-get', '/usr/bin/systemctl'];
    for (const tool of tools) await lab.arbiter.run(['mv', tool, `${tool}.away`]);
    expect(failed(await onboard('ACME', `root@${lab.host('duo-1').address}`))).toMatch(
      /has no apt and no systemd.*arbiter_system_unsupported/,
    );
    expect(await user.json('jobs')).toMatchObject({ items: [] });
    for (const tool of tools) await lab.arbiter.run(['mv', `${tool}.away`, tool]);
  });

  it('shells that print text or are not POSIX, behind a rate limit, are onboarded, rotated and off-boarded', async () => {
    const one = lab.host('duo-1');
    const two = lab.host('duo-2');
    await one.run('usermod -s /usr/bin/fish root && mkdir -p /root/.config/fish');
    await one.writeFile('/root/.config/fish/config.fish', 'printf Welcome\n');
    await two.writeFile('/root/.bashrc', "echo Welcome; printf 'no tty' >&2; trap 'printf Bye; echo Bye >&2' EXIT\n");
    await lab.arbiter.run('usermod -s /usr/bin/tcsh root && echo "echo -n Welcome" >/root/.cshrc');
    await lab.arbiter.run('nft -f -', { input: UFW_LIMIT });
    succeeded(await onboard('ACME', `root@${one.address}`));
    await expectVotes('duo');
    succeeded(await user.run('rotate', 'duo', '--yes'));
    expect(succeeded(await user.run('offboard', 'duo', '--yes'))).not.toContain('refusal_not_proven');
    expect((await lab.arbiter.run('nft list table ip rate_limit')).stdout).toMatch(/counter packets [1-9]/);
    await lab.arbiter.run('nft delete table ip rate_limit');
  });

  it("the user's ssh configuration and authority count, and the key goes where sshd looks for it", async () => {
    const authority = join(user.home, 'authority');
    await command(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', authority]);
    for (const node of lab.cluster('pair').nodes) {
      const key = user.file('host.pub', await node.readFile(`${HOST_KEY}.pub`));
      await command(['ssh-keygen', '-q', '-s', authority, '-I', node.name, '-h', '-n', node.address, key]);
      await node.writeFile(`${HOST_KEY}-cert.pub`, readFileSync(join(user.home, 'host-cert.pub')));
      await node.run('mkdir /etc/ssh/keys && install -m 644 /home/umpire/.ssh/authorized_keys /etc/ssh/keys/umpire');
      await configureSshd(node, `Port 2222\nHostCertificate ${HOST_KEY}-cert.pub\nAuthorizedKeysFile /etc/ssh/keys/%u`);
    }
    user.file(
      '.ssh/config',
      `Host baker_1\n  HostName ${lab.host('pair-1').address}\n  Port 2222\n  User umpire\n  IdentityFile ${lab.privateKey}
Host behind\n  HostName ${lab.host('twin-1').address}\n  Port 2223\n  ProxyJump baker_1
Host *\n  RequestTTY yes\n  RemoteCommand tmux new -A -s main\n`,
    );
    const onboardAlias = (alias: string): Promise<Ran> => user.run('onboard', '--customer', 'Baker', alias, '--yes');
    expect(failed(await onboardAlias('root@behind'))).toContain('ProxyJump baker_1');
    const trust = (publicKey: string): string => user.file('.ssh/known_hosts', `@cert-authority * ${publicKey}`);
    trust(await lab.arbiter.readFile(`${HOST_KEY}.pub`));
    expect((await onboardAlias('baker_1')).err).toContain('These host keys are not in your known_hosts');
    trust(readFileSync(`${authority}.pub`, 'utf8'));
    expect(succeeded(await onboardAlias('baker_1'))).toContain(`umpire@[${lab.host('pair-1').address}]:2222`);
    await expectVotes('pair');
  });

  it('clones with one host key, which a node of another customer has too, both get the key and the vote', async () => {
    for (const node of lab.cluster('twin').nodes) await cloneHostKey(lab.host('pair-1'), node);
    succeeded(await onboard('Clones', `root@${lab.host('twin-1').address}`));
    await expectVotes('twin');
  });
});
