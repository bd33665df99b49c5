import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { Lab, labObstacle } from '../lab/lab.ts';
import { hasVote, printedKeysOf } from './arbiter-life.ts';
import { deleteLoginAccount, INSTALL, unpackPackage } from './unpacked-package.ts';

const NAME = 'votes.example';

describe.skipIf(labObstacle() !== null)('One server that is both Umpire and the arbiter', () => {
  let lab: Lab;
  const run = (line: string) => lab.arbiter.run(line, { allowFailure: true, timeoutMs: 300_000 });
  const umpire = (args: string) => run(`/usr/local/bin/umpire ${args}`);
  const setUpServer = async (): Promise<void> => {
    // As on a cloud machine, the name leads to no interface of the server itself.
    await lab.arbiter.run(`echo '10.77.200.9 ${NAME}' >>/etc/hosts`);
  };

  beforeAll(async () => {
    lab = await Lab.attach();
    await unpackPackage(lab.arbiter);
    await setUpServer();
    for (const node of lab.cluster('duo').nodes) await node.run(`echo '${lab.arbiter.address} ${NAME}' >>/etc/hosts`);
  });

  it('is installed by one command, which says that it needs the heartbeat', async () => {
    expect(await run(`${INSTALL} --arbiter`)).toMatchObject({ exitCode: 2 });
    expect(await run(`${INSTALL} --arbiter ${NAME} --tunnel-address ${NAME}`)).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/is the arbiter votes\.example[^]*UMPIRE_HEARTBEAT_URL/),
    });
    expect(await umpire(`add local-arbiter ${NAME}`)).toMatchObject({ exitCode: 0 });
    expect(await umpire('add local-arbiter other.example')).toMatchObject({ exitCode: 2 });
    expect((await run('grep -c \'^restrict,from="127.0.0.1" \' /root/.ssh/authorized_keys')).stdout).toBe('1\n');
  });

  it('gives a cluster its vote under the public name', async () => {
    const { nodes } = lab.cluster('duo');
    await lab.arbiter.writeFile('/root/.ssh/id_ed25519', readFileSync(lab.privateKey), 0o600);
    await lab.arbiter.writeFile('/root/keys', printedKeysOf(nodes));
    expect(
      await umpire(`onboard --customer ACME root@${nodes[0]?.address} --host-keys /root/keys --yes`),
    ).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining('duo (ACME) has its vote'),
    });
    for (const node of nodes) {
      expect(await hasVote(node), node.name).toBe(true);
      expect(await node.readFile('/etc/corosync/corosync.conf')).toContain(`host: ${NAME}`);
    }
  });

  it('has its vote address in the command and in the fleet file', async () => {
    expect((await umpire(`vote-address ${NAME}`)).stdout).toBe(`${NAME}\n`);
    expect((await umpire(`vote-address ${NAME} localhost`)).stderr).toContain('cannot be loopback');
    await umpire('export >/root/fleet.yaml');
    await umpire(`vote-address ${NAME} ${lab.arbiter.address}`);
    expect((await umpire(`vote-address ${NAME}`)).stdout).toBe(`${lab.arbiter.address}\n`);
    expect(await umpire('apply /root/fleet.yaml --yes')).toMatchObject({ exitCode: 0 });
    expect((await umpire(`vote-address ${NAME}`)).stdout).toBe(`${NAME}\n`);
  });

  it('leaves port 443 to its tunnel server, and redirects another one', async () => {
    const from = lab.cluster('duo').nodes.map(({ address }) => address);
    const redirect = `redirect ${NAME} --customer ACME --from ${from.join(',')} --yes`;
    const refused = await umpire(redirect);
    expect(refused.exitCode).toBe(1);
    expect(refused.stdout + refused.stderr).toMatch(/already has\s+port\s+443[^]*tunnel\s+server/);
    expect(await umpire(`${redirect} --port 80`)).toMatchObject({ exitCode: 0 });
    expect(await umpire('reconcile duo --yes')).toMatchObject({ exitCode: 0 });
    expect(await lab.cluster('duo').nodes[0]?.readFile('/etc/corosync/corosync.conf')).toContain('port: 80\n');
  });

  it('has a backup of its arbiter and its cluster within minutes', async () => {
    const drill = () => umpire('restore --drill "$(ls -t /var/backups/umpire/*.sqlite | head -1)"');
    await expect
      .poll(async () => (await drill()).stdout, { timeout: 180_000, interval: 10_000 })
      .toContain('arbiters: 1, clusters: 1');
  });

  it('is replaced by a new server, with nothing but a backup and the key file', async () => {
    const succeeds = async (line: string): Promise<string> => {
      const { exitCode, stdout, stderr } = await run(`PATH=$PATH:/usr/local/bin; ${line}`);
      expect(exitCode, `${line}\n${stdout}${stderr}`).toBe(0);
      return stdout;
    };
    const [backup] = (await succeeds('umpire backup')).split('\n');
    const saved = {
      backup: await succeeds(`base64 ${backup}`),
      'umpire-kek': await succeeds('base64 /etc/umpire-kek'),
    };
    await lab.reset('arbiter');
    await deleteLoginAccount(lab.arbiter);
    await setUpServer();
    await succeeds('cd /etc/ssh && rm ssh_host_* && ssh-keygen -A && systemctl restart ssh');
    for (const [name, text] of Object.entries(saved))
      await lab.arbiter.writeFile(`/root/${name}`, Buffer.from(text, 'base64'), 0o600);

    await succeeds(`${INSTALL} --tunnel-address ${NAME}`);
    await succeeds('systemctl stop umpire');
    await succeeds('install -o umpire -m 0600 /root/umpire-kek /etc/umpire-kek');
    await succeeds('umpire restore /root/backup');
    await succeeds('systemctl start umpire');
    const rebuild = `umpire rebuild ${NAME} --old-host-is-off`;
    const unfrozen = await succeeds('umpire unfreeze --yes 2>&1');
    expect(unfrozen.replaceAll(/\s+/g, ' ')).toContain(rebuild);
    expect(unfrozen).not.toContain('umpire api');
    await expect.poll(async () => (await umpire('status')).stdout, { timeout: 60_000 }).toContain(rebuild);
    await succeeds(`${rebuild} --yes`);

    await succeeds('umpire wait duo');
    for (const node of lab.cluster('duo').nodes) expect(await hasVote(node), node.name).toBe(true);
    expect(await succeeds('grep umpire /root/.ssh/authorized_keys')).toMatch(/^restrict,from="127.0.0.1" .*\n$/);
  });
});
