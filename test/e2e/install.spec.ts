import { readFileSync } from 'node:fs';
import supertest from 'supertest';
import { beforeAll, describe, expect, it } from 'vitest';
import { VERSION } from '../../src/platform/version.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { selfSigned } from '../unit/platform/webhook/web-server.ts';
import { ADD_MIGRATION, renumber } from './apt/later-package.ts';
import { hasVote, printedKeysOf } from './arbiter-life.ts';
import { holdReload } from './held-command.ts';
import { INSTALL, PACKAGE, unpackPackage } from './unpacked-package.ts';

describe.skipIf(labObstacle() !== null)('umpire install, on a Debian host without D-Bus', () => {
  let lab: Lab;
  let host: LabHost;
  beforeAll(async () => {
    lab = await Lab.attach();
    host = lab.spareArbiter;
    await unpackPackage(host);
    await host.run(`chown -R nobody ${PACKAGE}; systemctl mask --now dbus.socket dbus.service`);
  });

  const run = (line: string) => host.run(line, { allowFailure: true, timeoutMs: 300_000 });
  const install = (flags = '') => run(`${INSTALL} ${flags}`);
  const umpire = async (args: string): Promise<string> => (await host.run(`/usr/local/bin/umpire ${args}`)).stdout;
  const running = async (): Promise<string> => JSON.parse(await umpire('api GET /healthz')).version;

  it.each([
    ['a login account', 'useradd --shell /bin/bash umpire', 'umpire'],
    ['a system account with a shell', 'useradd --system --shell /bin/sh umpire', 'umpire'],
    ['a login account with the name of the listener', 'useradd umpire-listener', 'umpire-listener'],
    ['a group', 'groupadd umpire', 'umpire'],
    ['a shared group', 'useradd --system --shell /bin/false umpire; usermod -aG umpire nosudo', 'umpire'],
  ])('refuses %s, changes nothing, and says how to rename it', async (_, create, name) => {
    await host.run(create);
    const state = async () =>
      (await run('cat /etc/passwd /etc/group; ls -d /etc/umpire* /opt/* /var/lib/umpire')).stdout;
    const before = await state();
    const { exitCode, stderr } = await install();
    expect([exitCode, await state()]).toEqual([1, before]);
    expect(stderr).toMatch(new RegExp(`"${name}"[^]*Nothing was changed`));
    const advice = stderr.match(/(?<= sudo ).+/g) ?? [];
    await host.run(advice.join(' && ').replaceAll('NEW-NAME', 'renamed'));
    expect(await run(`getent passwd ${name} || getent group ${name}`)).toMatchObject({ stdout: '' });
    await run('userdel renamed; groupdel renamed');
  });

  it('creates the user, the directories, the key and the unit, and signs root in', async () => {
    expect(await install()).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/Signed in as root \(admin token\)[^]*umpire open\n[^]* --arbiter NAME .*\n\n$/),
      stderr: expect.not.stringContaining('Warning'),
    });
    const modes = await host.run(
      `stat -c '%a %U' /var/lib/umpire /etc/umpire-kek /etc/umpire.env; ps -o user= -p $(systemctl show -p MainPID --value umpire)`,
    );
    expect(modes.stdout).toBe('700 umpire\n600 umpire\n640 root\numpire\n');
    expect(await umpire('backup')).toMatch(/^\/var\/backups\/umpire\//);
  });

  it('lets root in without signing in, under the name of whoever used sudo', async () => {
    const { stdout } = await host.run('HOME=/nonexistent SUDO_USER=anna /usr/local/bin/umpire whoami');
    expect(stdout).toContain('anna (admin token) at http://127.0.0.1:8750');
  });

  it('switches TLS on with a key that only root can read, renews it without a restart, and undoes a port that is taken', async () => {
    const tls = async ({ cert, key }: { cert: string; key: string }, flags = '') => {
      await host.writeFile('/root/cert.pem', cert);
      await host.writeFile('/root/key.pem', key, 0o600);
      return run(`/usr/local/bin/umpire tls /root/cert.pem /root/key.pem ${flags}`);
    };
    const first = selfSigned(host.address);
    const renewed = selfSigned(host.address);
    const url = `https://${host.address}:8443`;
    const health = (ca: string) => supertest(url).get('/healthz').ca(ca).expect(200);
    const pid = async () => (await host.run('systemctl show -p MainPID --value umpire')).stdout;
    const settings = async () => (await host.run('sha256sum /etc/umpire.env; ls /etc/umpire*')).stdout;
    const before = await settings();

    expect(await tls({ ...first, key: renewed.key })).toMatchObject({ exitCode: 2 });
    expect(await tls(first, '--address other.example')).toMatchObject({ exitCode: 2 });
    expect(await tls(first, `--address ${host.address}:22`)).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('settings are back'),
    });
    expect([await settings(), await running()]).toEqual([before, VERSION]);

    expect(await tls(first)).toMatchObject({ exitCode: 0, stdout: expect.stringContaining(url) });
    await health(first.cert);
    expect((await host.run('stat -c "%a %U %G" /etc/umpire-tls.pem')).stdout).toBe('640 root umpire\n');
    expect(await umpire('open')).toContain(`${url}/#link=`);
    const started = await pid();
    expect(await tls(renewed)).toMatchObject({ exitCode: 0 });
    await health(renewed.cert);
    expect(await pid()).toBe(started);

    await umpire('tls --off');
    expect(await settings()).toBe(before);
  });

  it('gives the first cluster its vote with the second command of the quick start', async () => {
    const { nodes } = lab.cluster('duo');
    await host.writeFile('/root/.ssh/id_ed25519', readFileSync(lab.privateKey), 0o600);
    await host.writeFile('/root/keys', printedKeysOf([lab.arbiter, ...nodes]));
    const line = `onboard --customer Before --arbiter ${lab.arbiter.address} root@${nodes[0]?.address}`;
    expect(await umpire(`${line} --host-keys /root/keys --yes`)).toContain('duo (Before) has its vote');
    for (const node of nodes) expect(await hasVote(node), node.name).toBe(true);
  });

  it('installs files that only root can change', async () => {
    const open = await host.run('find /opt/umpire ! -type l \\( ! -user root -o -perm /022 \\)');
    expect(open.stdout).toBe('');
  });

  it('starts by itself after a power cut', async () => {
    await host.powerOff();
    await host.powerOn();
    await expect.poll(running, { timeout: 90_000, interval: 1_000 }).toBe(VERSION);
  });

  it('reads its settings as the commands do, and does not start with a line that it cannot use', async () => {
    await host.run(`cp -p /etc/umpire.env /root/umpire.env
      printf '\\357\\273\\277export UMPIRE_REQUIRE_APPROVAL=offboard\\r\\nUMPIRE_BACKUP_DIR=/var/backups/umpire/nas#1 # nightly\\n' >>/etc/umpire.env
      systemctl restart umpire`);
    expect(await running()).toBe(VERSION);
    expect(await run('/usr/local/bin/umpire offboard duo --yes')).toMatchObject({ exitCode: 4 });
    expect(await umpire('backup')).toMatch(/^\/var\/backups\/umpire\/nas#1\//);

    await host.run("echo 'UMPIRE_REQUIRE_APPROVAL campaigns' >>/etc/umpire.env");
    expect(await run('systemctl restart umpire')).toMatchObject({ exitCode: 1 });
    const status = async () => (await host.run('systemctl show -p ExecMainStatus --value umpire')).stdout;
    await expect.poll(status, { timeout: 90_000 }).toBe('78\n');
    const refused = { stderr: expect.stringContaining('/etc/umpire.env, line 7: ') };
    expect(await run('/usr/local/bin/umpire backup')).toMatchObject({ exitCode: 2, ...refused });
    expect(await install()).toMatchObject({ exitCode: 1, ...refused });

    await host.run('cp -p /root/umpire.env /etc/umpire.env; systemctl restart umpire');
    expect(await running()).toBe(VERSION);
  });

  it('does not upgrade while a line that systemd has skipped would take effect', async () => {
    await host.run(`sed -i '/^User=/a EnvironmentFile=/etc/umpire.env' /etc/systemd/system/umpire.service
      echo 'export DATABASE_URL=postgres://umpire@127.0.0.1/umpire' >>/etc/umpire.env`);
    expect(await install()).toMatchObject({
      exitCode: 1,
      stderr: expect.stringMatching(/line 5: the installed version does not read DATABASE_URL[^]*Nothing was changed/),
    });
    expect(await umpire('customers -q')).toBe('Before\n');
    await host.run('cp -p /root/umpire.env /etc/umpire.env');
  });

  it('goes back by itself if the new version does not start', async () => {
    await host.run(`cd ${PACKAGE}/dist/src; cp main.js main.good; echo 'process.exit(70)' >main.js`);
    expect(await install()).toMatchObject({ exitCode: 1, stdout: expect.stringContaining('is running again') });
    await host.run(`cd ${PACKAGE}/dist/src; mv main.good main.js`);
    expect(await umpire('customers -q')).toBe('Before\n');
  });

  it('upgrades, and rolls back together with the database', async () => {
    await host.run(`cd ${PACKAGE}; ${renumber('99.0.0')}\n${ADD_MIGRATION}`);
    expect(await install()).toMatchObject({ exitCode: 0 });
    expect(await running()).toBe('99.0.0');
    const releases = async () => (await host.run('ls /opt/umpire/releases')).stdout;
    const both = await releases();
    expect(both.trim().split('\n')).toHaveLength(2);
    expect(await install()).toMatchObject({ exitCode: 0, stdout: expect.not.stringContaining('Upgraded') });
    expect(await releases()).toBe(both);
    expect(await run('/usr/local/bin/umpire install --rollback')).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining('backup from before it is restored'),
    });
    expect([await running(), await umpire('customers -q')]).toEqual([VERSION, 'Before\n']);
    expect(JSON.parse(await umpire('api GET freeze'))).toMatchObject({ frozen: true });
    expect((await install('--rollback')).exitCode).toBe(1);
  });

  it('lets nodes call in on port 443 with one flag, and drops a setting that does not work', async () => {
    const [node] = lab.cluster('duo').nodes as [LabHost];
    const switchOn = (address: string) => run(`/usr/local/bin/umpire install --tunnel-address ${address}`);
    expect(await switchOn(`${host.address}:22`)).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('port 22'),
    });
    expect(await run('grep TUNNEL /etc/umpire.env')).toMatchObject({ exitCode: 1 });
    expect(await switchOn(host.address)).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining('can open their tunnels'),
    });

    const [{ id }] = JSON.parse(await umpire('api GET customers')).items;
    const { lines } = JSON.parse(await umpire(`api POST invitations customerId=${id}`));
    expect(await run(lines[0])).toMatchObject({ exitCode: 1, stderr: expect.stringContaining("Umpire's own server") });
    expect(await run('ls /etc/umpire-tunnel || grep restrict, /root/.ssh/authorized_keys')).toMatchObject({
      stdout: '',
    });
    expect((await node.run(['bash', '-c', lines[0]])).stdout).toContain('has connected');
    expect(await umpire('tunnels')).toMatch(new RegExp(`${node.address} +connected`));
    await host.run('systemctl restart umpire');
    await expect.poll(() => umpire('tunnels'), { timeout: 90_000, interval: 1_000 }).toContain('connected');
    const removed = await node.run('sh /etc/umpire-tunnel/remove');
    expect(removed.stdout).toContain("Umpire's key stays in /root/.ssh/authorized_keys");
    await expect.poll(() => umpire('tunnels'), { timeout: 90_000, interval: 1_000 }).toContain('absent');
    const left = 'systemctl list-units --all --no-legend "umpire-tunnel*"; find /etc -name "umpire-tunnel*"';
    await expect.poll(async () => (await node.run(left)).stdout, { timeout: 90_000 }).toBe('');
  });

  describe('umpire uninstall', () => {
    const DATA = ['/etc/umpire-kek', '/etc/umpire.env', '/var/backups/umpire', '/var/lib/umpire'];
    const PROGRAM = ['/etc/systemd/system/umpire.service', '/opt/umpire', '/usr/local/bin/umpire', '/var/cache/umpire'];
    const existing = async (paths: string[]) => (await run(`ls -d ${paths.join(' ')}`)).stdout.split('\n').slice(0, -1);
    const answer = (word: string, line: string) => run(`echo ${word} | script -qec '${line}' /dev/null`);

    it('says what it would do, and removes nothing without a yes', async () => {
      expect(await run('/usr/local/bin/umpire uninstall </dev/null')).toMatchObject({ exitCode: 2 });
      expect(await run('/usr/local/bin/umpire uninstall --yes --data')).toMatchObject({ exitCode: 2 });
      const { exitCode, stdout } = await answer('n', '/usr/local/bin/umpire uninstall');
      expect(stdout).toMatch(/This removes:[^]*\/opt\/umpire[^]*This stays[^]*\/var\/lib\/umpire[^]*umpire-kek/);
      expect(stdout).toMatch(/votes keep working[^]*no longer renewed[^]*SSH key stays[^]*tunnels to this server end/);
      expect([exitCode, await running()]).toEqual([1, VERSION]);
    });

    it('refuses in the middle of a job', async () => {
      await umpire('unfreeze --yes');
      const reload = await holdReload(lab.cluster('duo').nodes[0] as LabHost);
      await umpire('offboard duo --yes --detach');
      await reload.reached();
      expect(await run('/usr/local/bin/umpire uninstall --yes')).toMatchObject({
        exitCode: 1,
        stderr: expect.stringContaining('a job is running'),
      });
      await reload.fail();
      await expect.poll(() => umpire('jobs --state undone -q'), { timeout: 180_000, interval: 1_000 }).toBe('duo\n');
    });

    it('leaves the votes and the data, with which a new installation continues', async () => {
      expect(await answer('y', '/usr/local/bin/umpire uninstall')).toMatchObject({ exitCode: 0 });
      expect(await existing([...PROGRAM, ...DATA])).toEqual(DATA);
      expect((await run('ps -u umpire -o pid=')).stdout).toBe('');
      for (const node of lab.cluster('duo').nodes) expect(await hasVote(node), node.name).toBe(true);

      await host.run(`cd ${PACKAGE}/dist; sed -i 's/MIGRATIONS.push(class Later.*//' src/chunks/*.js`);
      expect(await install()).toMatchObject({ exitCode: 0 });
      expect(await umpire('customers -q')).toContain('Before\n');
    });

    it('is followed by an installation that says how to restore if the data is gone (invariant 49)', async () => {
      await host.run('/usr/local/bin/umpire backup && /usr/local/bin/umpire uninstall --yes && rm -r /var/lib/umpire');
      const { exitCode, stderr } = await install();
      const restore = /^To restore.*\n(.*)/m.exec(stderr)?.[1];
      expect([exitCode, restore], stderr).toEqual([1, expect.stringContaining('sudo umpire restore')]);
      await host.run(`PATH=$PATH:/usr/local/bin; sudo() { "$@"; }; ${restore}`, { timeoutMs: 120_000 });
      expect(await install()).toMatchObject({ exitCode: 0 });
      expect(await umpire('customers -q')).toContain('Before\n');
    });

    it('deletes the data and the user with --purge, but no file that somebody else has put beside its own', async () => {
      await host.run('touch /opt/umpire/notes.txt');
      expect(await run('/usr/local/bin/umpire uninstall --purge --yes')).toMatchObject({ exitCode: 0 });
      expect(await existing([...PROGRAM, ...DATA, '/opt/umpire/*'])).toEqual(['/opt/umpire', '/opt/umpire/notes.txt']);
      expect(await run('id umpire')).toMatchObject({ exitCode: 1 });
      expect(await run(INSTALL.replace(/install$/, 'uninstall --purge --yes'))).toMatchObject({
        exitCode: 1,
        stderr: expect.stringContaining('not installed'),
      });
    });

    it('keeps system accounts that somebody has created for it, also if they look like its own', async () => {
      const create = 'useradd --system --user-group --shell /usr/sbin/nologin --home-dir';
      await host.run(`${create} /var/lib/umpire umpire; ${create} /nonexistent umpire-listener`);
      const accounts = async () => (await host.run('grep ^umpire /etc/passwd /etc/group')).stdout;
      const before = await accounts();
      for (const _ of ['install', 'again']) expect(await install()).toMatchObject({ exitCode: 0 });
      expect(await run('/usr/local/bin/umpire uninstall --purge --yes')).toMatchObject({
        exitCode: 0,
        stdout: expect.stringMatching(/"umpire-listener" and its group stay[^]*"umpire" and its group stay/),
      });
      expect([await existing(DATA), await accounts()]).toEqual([[], before]);
    });
  });
});
