import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Conformance } from '../../client/umpire.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { hasVote, printedKeysOf } from './arbiter-life.ts';
import { INSTALL, unpackPackage } from './unpacked-package.ts';

const NAME = 'votes.example';
const NAMES =
  `Port ListenAddress HostKey PermitRootLogin AuthorizedKeysFile AuthorizedKeysCommand TrustedUserCAKeys AcceptEnv
  PermitTunnel ForceCommand`.split(/\s+/);

/** Runs the real sshd, but prints the settings as OpenSSH 10.4 does. Every other name gets a capital too. */
const WRAPPER = `#!/bin/sh
case " $* " in *' -T '*) ;; *) exec /usr/sbin/real/sshd "$@" ;; esac
settings=$(/usr/sbin/real/sshd "$@") || exit
printf '%s\\n' "$settings" | sed '${NAMES.map((name) => `s/^${name.toLowerCase()} /${name} /`).join('; ')}; s/^./\\U&/'
`;

const wrapSshd = async (host: LabHost): Promise<void> => {
  await host.run('mkdir /usr/sbin/real && mv /usr/sbin/sshd /usr/sbin/real');
  await host.writeFile('/usr/sbin/sshd', WRAPPER, 0o755);
};

/** As after a boot with ssh.socket, before the first login. */
const UNTIL_FIRST_LOGIN =
  'systemctl disable --now ssh.service && systemctl enable --now ssh.socket && [ ! -e /run/sshd ]';

describe.skipIf(labObstacle() !== null)('Hosts whose sshd prints mixed case, and is started by a socket', () => {
  let lab: Lab;
  const run = (line: string) =>
    lab.arbiter.run(`PATH=$PATH:/usr/local/bin; ${line} 2>&1`, { allowFailure: true, timeoutMs: 300_000 });
  const succeeds = async (line: string): Promise<string> => {
    const { exitCode, stdout } = await run(line);
    expect(exitCode, stdout).toBe(0);
    return stdout;
  };
  const checkOf = async (subject: string, code: string) => {
    const { stdout } = await run(`umpire conformance ${subject} --now --json`);
    return (JSON.parse(stdout) as Conformance).checks.find((check) => check.code === code);
  };

  beforeAll(async () => {
    lab = await Lab.attach();
    await unpackPackage(lab.arbiter);
    for (const host of lab.allHosts) {
      await wrapSshd(host);
      await host.run(`echo '${lab.arbiter.address} ${NAME}' >>/etc/hosts; ${UNTIL_FIRST_LOGIN}`);
    }
  });

  it('make the server an arbiter from its console', async () => {
    expect(await succeeds(`${INSTALL} --arbiter ${NAME} --tunnel-address ${NAME}`)).toContain(`is the arbiter ${NAME}`);
  });

  it('are invited from their consoles, and restricted', async () => {
    const { nodes } = lab.cluster('duo');
    await succeeds("ssh-keygen -q -t ed25519 -N '' -f /root/signer");
    const invite = 'umpire invite --customer ACME --restricted --key /root/signer --yes';
    const lines = (await succeeds(`${invite} --no-wait`))
      .split('\n')
      .filter((line) => line.includes('umpire-setup.sh'));
    for (const [index, node] of nodes.entries()) await node.run(['bash', '-c', lines[index] ?? 'false']);
    expect(await succeeds(invite)).toContain('is restricted');
    for (const node of nodes) expect(await hasVote(node), node.name).toBe(true);
  });

  it('are checked for settings that let others in', async () => {
    await lab.host('duo-1').writeFile('/etc/ssh/sshd_config.d/own.conf', 'PermitTunnel yes\n');
    await lab.arbiter.writeFile('/etc/ssh/sshd_config.d/own.conf', 'TrustedUserCAKeys /etc/ssh/Users.pub\n');
    expect(await checkOf('duo', 'sshd_respects_gate')).toMatchObject({ result: 'failed' });
    expect(await checkOf(NAME, 'no_customer_key')).toMatchObject({
      result: 'unknown',
      evidence: { unnamed: ['trustedusercakeys /etc/ssh/Users.pub'] },
    });
  });

  it('get the key of Umpire where their sshd looks for it', async () => {
    const host = lab.spareArbiter;
    await host.run('mkdir /etc/ssh/Keys && install -m 644 /root/.ssh/authorized_keys /etc/ssh/Keys/root');
    await host.writeFile('/etc/ssh/sshd_config.d/own.conf', 'AuthorizedKeysFile /etc/ssh/Keys/%u\n');
    await lab.arbiter.writeFile('/root/.ssh/id_ed25519', readFileSync(lab.privateKey), 0o600);
    await lab.arbiter.writeFile('/root/keys', printedKeysOf([host]));
    await succeeds(`umpire add arbiter root@${host.address} --name spare --host-keys /root/keys --yes`);
    expect(await host.readFile('/etc/ssh/Keys/root')).toContain(' umpire-');
  });
});
