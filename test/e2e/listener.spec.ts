import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import { startMailServer, type MailServer } from '../unit/platform/mail/mail-server.ts';
import { hasVote } from './arbiter-life.ts';
import { pausing } from './node-moments.ts';
import { INSTALL, PACKAGE, unpackPackage } from './unpacked-package.ts';

const SLOW = { timeoutMs: 300_000 };
const SOON = { timeout: 180_000, interval: 3_000 };
const USER = 'umpire-listener';
const RESTART = 'systemctl restart umpire-listener';
const KILL = 'systemctl kill --signal KILL umpire-listener';

describe.skipIf(labObstacle() !== null)('The tunnel listener of an installed Umpire', () => {
  let server: LabHost;
  let nodes: readonly LabHost[];
  let mail: MailServer;
  const run = async (line: string): Promise<string> => (await server.run(line, SLOW)).stdout.trim();
  const attempt = (line: string) => server.run(line, { ...SLOW, allowFailure: true });
  const umpire = (args: string): Promise<string> => run(`/usr/local/bin/umpire ${args}`);
  const pidOf = (unit: string): Promise<string> => run(`systemctl show -p MainPID --value ${unit}`);
  const untilConnected = () =>
    expect.poll(async () => (await umpire('tunnels')).match(/connected/g)?.length, SOON).toBe(2);
  const expectVote = async (): Promise<void> => {
    for (const node of nodes) expect(await hasVote(node), node.name).toBe(true);
  };

  beforeAll(async () => {
    const lab = await Lab.attach();
    server = lab.arbiter;
    ({ nodes } = lab.cluster('acme'));
    mail = await startMailServer({}, CONTROLLER_ADDRESS);
    await unpackPackage(server);
  });
  afterAll(() => mail.close());

  it('does not run while tunnels are off', async () => {
    await run(`${INSTALL} --arbiter ${server.address}`);
    expect(await pidOf('umpire-listener')).toBe('0');
  });

  it('has the tunnel port, under a user of its own', async () => {
    const settings = [
      `UMPIRE_SMTP_URL=smtp://${CONTROLLER_ADDRESS}:${mail.port}`,
      'UMPIRE_MAIL_FROM=umpire@msp.example',
      'UMPIRE_NODES_EVERY_SECONDS=15',
    ];
    // Everybody can read a file that was written by hand.
    await server.run('cat >>/etc/umpire.env; chmod o+r /etc/umpire.env', { input: `${settings.join('\n')}\n` });
    await run(`${INSTALL} --tunnel-address ${server.address}`);
    const pid = await pidOf('umpire-listener');
    expect((await run('ss -Hltnp sport = :443')).match(/pid=\d+/g)).toEqual([`pid=${pid}`]);
    expect(await run(`stat -c '%U %G' /proc/${pid}; id -Gn ${USER}`)).toBe(`${USER} ${USER}\n${USER}`);
    expect(await run('journalctl -u umpire -o cat')).toContain('the tunnel listener runs as another user');
    // Each tunnel is an open file.
    expect(Number(/open files +(\d+)/.exec(await run(`cat /proc/${pid}/limits`))?.[1])).toBeGreaterThan(4_000);
  });

  it('has a user who cannot read the key file, the database or the settings, also not through /proc', async () => {
    const service = `/proc/${await pidOf('umpire')}`;
    const files = ['/etc/umpire-kek', '/var/lib/umpire/umpire.sqlite', '/etc/umpire.env'];
    const database = await run(`find ${service}/fd -lname '*/umpire.sqlite' | head -n 1`);
    const paths = [...files, ...files.map((file) => `${service}/root${file}`), database];
    // Without the restrictions of the unit, some of which a container does not allow.
    const asListener = (line: string) => attempt(`setpriv --reuid ${USER} --regid ${USER} --init-groups ${line}`);
    for (const path of [...paths, `${service}/environ`, `${service}/maps`]) {
      await run(`head -c 1 ${path} >/dev/null`);
      expect((await asListener(`head -c 1 ${path}`)).stderr, path).toContain('Permission denied');
    }
    expect((await asListener('ls /var/backups/umpire')).stderr).toContain('Permission denied');
    expect(await run("stat -c '%a %U' /run/umpire-listener.sock")).toBe('600 umpire');
    const listener = `/proc/${await pidOf('umpire-listener')}`;
    expect(await run(`tr '\\0' '\\n' <${listener}/environ; ls -l ${listener}/fd`)).not.toMatch(/UMPIRE_|\/var\/lib/);
  });

  it('is restarted and killed in the middle of a job, which gives the cluster its vote', async () => {
    const service = await pidOf('umpire');
    const lines = (await umpire('invite --customer ACME --no-wait 2>&1')).match(/^.*umpire-setup\.sh.*$/gm) ?? [];
    for (const [index, node] of nodes.entries()) await node.run(['bash', '-c', lines[index] ?? 'false']);
    const starts = nodes.map((node) => pausing(node, 'systemctl', "'start corosync-qdevice.service'"));
    const whileStarting = await Promise.all(starts);
    const [onboarded] = await Promise.all([
      umpire('invite --customer ACME --yes'),
      ...whileStarting.map((meanwhile, index) => meanwhile(() => run(index === 0 ? RESTART : KILL))),
    ]);
    expect(onboarded).toContain('office (ACME) has its vote');
    await expectVote();
    expect(await run('journalctl -u umpire -o cat | grep -c "the tunnel listener has ended"')).toBe('2');
    expect(await pidOf('umpire')).toBe(service);
  });

  it('is away for half a minute without a lost vote or a message', async () => {
    await umpire('notify noc@msp.example');
    await expect.poll(() => mail.seen, SOON).toHaveLength(1);
    const devices = () =>
      Promise.all(nodes.map((node) => node.run('pidof corosync-qdevice').then(({ stdout }) => stdout)));
    const before = await devices();
    await run('systemctl stop umpire-listener.socket umpire-listener.service');
    await pause(30_000);
    expect((await umpire('tunnels')).match(/absent/g)).toHaveLength(2);
    await expectVote();
    await run('systemctl start umpire-listener.socket');
    await untilConnected();
    await expect.poll(async () => (await attempt('/usr/local/bin/umpire check')).exitCode, SOON).toBe(0);
    expect([mail.seen.length, await devices()]).toEqual([1, before]);
  });

  it('is replaced by an upgrade, and stops with the service', async () => {
    expect(await run(`echo '// A later version.' >>${PACKAGE}/dist/src/listener.js; ${INSTALL}`)).toContain('Upgraded');
    const release = await run('readlink /opt/umpire/current');
    expect(await run(`readlink /proc/${await pidOf('umpire-listener')}/exe`)).toContain(release);
    await untilConnected();
    await run('systemctl stop umpire');
    await expect.poll(async () => (await attempt(`ps -u ${USER} -o pid=`)).stdout, SOON).toBe('');
    await run('systemctl start umpire');
    await untilConnected();
    await expectVote();
    expect(mail.seen).toHaveLength(1);
  });

  it('is removed with Umpire', async () => {
    await umpire('uninstall --yes');
    const left = `ls -d /etc/systemd/system/${USER}* /run/${USER}*; getent passwd ${USER}; getent group ${USER}`;
    expect((await attempt(`${left}; ss -Hltn sport = :443`)).stdout).toBe('');
    await expectVote();
  });
});
