/** @module-tag thorough */
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { User } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { hostCommandIn, untilAdvised } from './advice.ts';
import type { Finding } from './client.ts';
import { shortenDelays } from './fault-table/fleet.ts';
import { TOKEN } from './service.ts';
import { TUNNELS_ON } from './site-access.ts';
import { PATIENTLY } from './site-customer.ts';
import { describeWorld } from './world.ts';

const RULE = '/etc/ssh/sshd_config.d/rule.conf';
const CONFIG = '/etc/ssh/sshd_config';
const LAN_ONLY = 'sshd: 192.168.1.\n';
const EXPIRE = 'chage -d 2020-01-01 -M 365 root';

/* Each test continues where the one before has ended. */
describeWorld('The login rules of a host', { env: TUNNELS_ON, isolation: 'per-customer' }, (world) => {
  let user: User, host: LabHost, command: string;
  const runCommand = (on = host) => on.run(['sh'], { input: command, allowFailure: true });
  /** @returns the lines that the command offers */
  const refusalFor = async (rule: string): Promise<string> => {
    const { exitCode, stderr } = await runCommand();
    expect([exitCode, stderr]).toEqual([78, expect.stringContaining(rule)]);
    return `${stderr.match(/^ {2}.*/gm)?.join('\n')}\n`;
  };
  /** A login with a key of the host's own shows what sshd really does. */
  const canLogIn = async (): Promise<boolean> => {
    const login = 'ssh -n -i /root/trial -o BatchMode=yes -o StrictHostKeyChecking=no root@127.0.0.1 true';
    return (await host.run(login, { allowFailure: true })).exitCode === 0;
  };
  const expectLogin = (works: boolean) => vi.waitFor(async () => expect(await canLogIn()).toBe(works), PATIENTLY);
  const restartSshd = () => host.run('systemctl reset-failed; systemctl restart ssh');

  beforeAll(async () => {
    const { lab, client } = world();
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    host = lab.host('acme-1');
    const { out, err } = await user.run('invite', '--customer', 'ACME', '--reusable', '-q');
    command = out.trim() || expect.fail(err);
    await host.run(`ssh-keygen -q -t ed25519 -N '' -f /root/trial && cat /root/trial.pub >>/root/.ssh/authorized_keys`);
    await expectLogin(true);
  });
  afterAll(() => user[Symbol.dispose]());

  // It comes first: pam_access shows only in a login, and a host that is set up may have one open.
  it('include pam_access', async () => {
    await host.run(`echo '-:root:ALL EXCEPT 192.168.1.0/24' >>/etc/security/access.conf`);
    await host.run(`sed -i '1i account required pam_access.so' /etc/pam.d/sshd`);
    await expectLogin(false);
    await refusalFor('/etc/security/access.conf');
    await host.run(await refusalFor('/etc/security/access.conf'));
    await expectLogin(true);
    expect(await runCommand()).toMatchObject({ exitCode: 0 });
  });

  it.each([
    'AllowUsers root@192.168.1.* ops',
    'AllowUsers root@10.0.0.0/8',
    'DenyUsers guest r*t@127.0.0.0/8',
    'AllowGroups sudo',
    'DenyGroups root',
    'AuthenticationMethods publickey,password',
  ])('end the command with 78 and the lines that mend them: %s', async (rule) => {
    const before = await host.readFile(CONFIG);
    await host.writeFile(RULE, `${rule}\n`);
    await restartSshd();
    const lines = await refusalFor(`"${rule}"`);
    await expectLogin(false);
    await host.writeFile(CONFIG, before + lines);
    await restartSshd();
    await expectLogin(true);
    expect(await runCommand()).toMatchObject({ exitCode: 0 });
    await host.writeFile(CONFIG, before);
  });

  it('are no obstacle if they admit the tunnel', async () => {
    await host.writeFile(
      RULE,
      'AllowUsers ops root@10.0.0.0/8,127.0.0.0/8\nDenyUsers root@*,!127.0.0.1\nAllowGroups ro*\n',
    );
    await restartSshd();
    await expectLogin(true);
    expect(await runCommand()).toMatchObject({ exitCode: 0 });
    await host.run(`rm ${RULE}`);
    await restartSshd();
  });

  it('include hosts.deny', async () => {
    await host.writeFile('/etc/hosts.deny', 'ALL: ALL\n');
    await host.writeFile('/etc/hosts.allow', LAN_ONLY);
    await expectLogin(false);
    await host.writeFile('/etc/hosts.allow', LAN_ONLY + (await refusalFor('/etc/hosts.deny')));
    await expectLogin(true);
    expect(await runCommand()).toMatchObject({ exitCode: 0 });
  });

  it.each([
    [EXPIRE, 'password of root has expired'],
    ['chage -d 0 root', 'password of root has expired'],
    ['chage -E 2020-01-01 root', 'account of root has expired'],
    ['usermod -s /usr/sbin/nologin root', '/usr/sbin/nologin'],
    [`usermod -L root && echo 'UsePAM no' >${RULE} && systemctl reload ssh`, 'is locked'],
  ])('include those for the account: %s', async (change, rule) => {
    await host.run(change);
    await expectLogin(false);
    await host.run(await refusalFor(rule));
    await expectLogin(true);
    expect(await runCommand()).toMatchObject({ exitCode: 0 });
    await host.run(`rm -f ${RULE}`);
    await restartSshd();
  });

  it('are named for a password that expires after the onboarding', async () => {
    const { lab, client } = world();
    expect(await runCommand(lab.host('acme-2'))).toMatchObject({ exitCode: 0 });
    await expect
      .poll(() => client.get('/v1/waiting-clusters'), PATIENTLY)
      .toMatchObject({ items: [{ state: 'ready' }] });
    const { exitCode, out, err } = await user.run('onboard', '--waiting', '--yes');
    expect(exitCode, out + err).toBe(0);
    const clusterId = (await client.get<{ items: { id: string }[] }>('/v1/clusters')).items[0]?.id;
    const plan = () => client.post<{ findings: Finding[] }>('/v1/jobs', { kind: 'rotate', clusterId, dryRun: true });
    await shortenDelays(client);
    // The logins that are open would outlive the password.
    await host.run(`${EXPIRE} && systemctl restart umpire-tunnel`);
    const finding = await untilAdvised(async () => (await plan()).findings, {
      ssh_password_expired: /of root has expired/,
    });
    const status = async (): Promise<string> => (await user.run('status')).out;
    await expect.poll(status, PATIENTLY).toContain('passwd root');
    await host.run(hostCommandIn(finding) ?? 'false');
    await expect.poll(plan, PATIENTLY).toMatchObject({ allowed: true });
    await expect.poll(status, PATIENTLY).not.toContain('passwd root');
  });
});
