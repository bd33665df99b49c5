import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { VERSION } from '../../../src/platform/version.ts';
import type { LabHost } from '../../lab/host.ts';
import { Lab, labObstacle } from '../../lab/lab.ts';
import { PROJECT } from '../../machine/build.ts';
import { hasVote, printedKeysOf } from '../arbiter-life.ts';
import { holdReload } from '../held-command.ts';
import { copyDebianPackageTo, copyReleasedTreeTo, deleteLoginAccount, INSTALL } from '../unpacked-package.ts';
import { STRICTNESS } from '../world.ts';
import { ADD_MIGRATION, buildLaterPackage, CHANGE_SUPPORT_FILE } from './later-package.ts';

const NAME = 'votes.example';
const DATA = ['/etc/umpire-kek', '/etc/umpire.env', '/var/backups/umpire', '/var/lib/umpire'];
const UNITS = ['/etc/systemd/system/umpire.service', '/etc/systemd/system/umpire-listener.*'];
const PROGRAM = [...UNITS, '/opt/umpire', '/usr/bin/umpire', '/usr/lib/umpire'];

/** The last line of the installer. Only lines of dpkg's triggers may follow it. */
const nextCommandIn = (output: string): string | undefined =>
  /\n {2}(.+)\n\n(?:Processing triggers .*\n)*$/.exec(output.replaceAll('\r', ''))?.[1];

export const describeApt = (release: 'Debian 12' | 'Debian 13'): void => {
  describe.skipIf(labObstacle() !== null)(`The Debian package, on ${release}`, () => {
    let lab: Lab;
    let server: LabHost;
    let nodes: readonly LabHost[];
    let file: string;
    const attempt = (line: string) => server.run(`{ ${line}\n} 2>&1`, { allowFailure: true, timeoutMs: 400_000 });
    const run = async (line: string): Promise<string> => {
      const { exitCode, stdout } = await attempt(line);
      expect(exitCode, `${line}\n${stdout}`).toBe(0);
      return stdout;
    };
    const fails = async (line: string): Promise<string> => {
      const { exitCode, stdout } = await attempt(line);
      expect(exitCode, `${line}\n${stdout}`).not.toBe(0);
      return stdout;
    };
    const apt = (args: string): string => `DEBIAN_FRONTEND=noninteractive apt-get --yes ${args}`;
    const running = async (): Promise<string> => JSON.parse(await run('umpire api GET /healthz')).version;
    const packaged = () => run("dpkg-query --show --showformat '${Version} ${db:Status-Status}' umpire");
    const pid = () => run('systemctl show -p MainPID --value umpire');
    const backups = async (): Promise<number> =>
      Number(await run('find /var/backups/umpire -path "*/upgrades/*" | wc -l'));
    const existing = async (paths: string[]) =>
      (await attempt(`ls -d ${paths.join(' ')} 2>/dev/null`)).stdout.match(/.+/g) ?? [];
    const keepingEveryVote = async (work: () => Promise<void>): Promise<void> => {
      const sampler = lab.sampler(['duo']);
      await sampler.start();
      await work();
      const record = await sampler.stop();
      record.assertNeverInquorate(STRICTNESS);
      expect(record.withoutDeviceVote()).toEqual([]);
    };

    beforeAll(async () => {
      lab = await Lab.attach();
      server = lab.arbiter;
      ({ nodes } = lab.cluster('duo'));
      file = await copyDebianPackageTo(server);
      for (const host of [server, ...nodes]) await host.run(`echo '${server.address} ${NAME}' >>/etc/hosts`);
      await server.writeFile('/root/.ssh/id_ed25519', readFileSync(lab.privateKey), 0o600);
      await server.writeFile('/root/keys', printedKeysOf(nodes));
    });

    it('is not unpacked while a login account has its name', async () => {
      const before = await run('getent passwd umpire');
      expect(await fails(apt(`install ${file}`))).toContain('The user "umpire" is a login account');
      expect(await existing([...PROGRAM, ...DATA])).toEqual([]);
      await run('echo umpire umpire/delete-data boolean true | debconf-set-selections; dpkg --purge umpire');
      expect(await run('getent passwd umpire')).toBe(before);
      await deleteLoginAccount(server);
    });

    it('says how to go on if its port is taken, and can be purged afterwards', async () => {
      await run('systemd-run --unit squatter python3 -m http.server --bind 127.0.0.1 --directory /srv 8750');
      await expect.poll(() => run('ss -Hltn sport = :8750')).toContain(':8750');
      const advice = (await fails(apt(`install ${file}`))).match(/(?<=: sudo ).+/g) ?? [];
      expect(advice).toEqual([expect.stringMatching(/^umpire set /), 'apt install --fix-broken']);
      expect(await run(advice.join(' && '))).toMatch(/is running at \S+:8760[^]*Signed in as root/);
      await run('echo umpire umpire/delete-data boolean true | debconf-set-selections');
      await run(`${apt('purge umpire')} && systemctl stop squatter`);
      expect(await existing([...PROGRAM, ...DATA])).toEqual([]);
    });

    it('leaves a running service on a server without Node, npm, a compiler or a network', async () => {
      for (const program of ['node', 'npm', 'cc']) await fails(`command -v ${program}`);
      const said = await run(apt(`install ${file}`));
      expect(said).toMatch(/is running at[^]*Keep a copy of \/etc\/umpire-kek/);
      expect(nextCommandIn(said), said).toBe('sudo umpire install --arbiter NAME --tunnel-address NAME');
      expect([await running(), await packaged()]).toEqual([VERSION, `${VERSION} installed`]);
      expect(await run('dpkg --verify umpire; find /opt/umpire ! -type l \\( ! -user root -o -perm /022 \\)')).toBe('');
      expect(await run('find /opt/umpire/releases -type f -links 1')).toBe('');
      expect(await existing(['/usr/local/bin/umpire', '/root/.cache'])).toEqual([]);
    });

    it('becomes the arbiter and the tunnel server with one more command, and gives a cluster its vote', async () => {
      const said = await run(`umpire install --arbiter ${NAME} --tunnel-address ${NAME} --yes`);
      expect(nextCommandIn(said), said).toBe('umpire onboard --customer NAME root@NODE');
      expect(await run('ss -Hltn sport = :443')).toContain(':443');
      expect(await existing(['/opt/umpire/previous'])).toEqual([]);
      await run(`umpire onboard --customer ACME root@${nodes[0]?.address} --host-keys /root/keys --yes`);
      for (const node of nodes) expect(await hasVote(node), node.name).toBe(true);
    });

    it('does not keep a directory for backups that it cannot write to', async () => {
      const before = await run('cat /etc/umpire.env');
      const said = await fails('umpire set UMPIRE_BACKUP_DIR=/srv/nowhere');
      expect(said.replaceAll(/\s+/g, ' ')).toMatch(/UMPIRE_BACKUP_DIR.*earlier settings are back/);
      expect([await run('cat /etc/umpire.env'), await running()]).toEqual([before, VERSION]);
    });

    it('leaves its installation to apt', async () => {
      const before = await pid();
      expect(await fails('umpire uninstall --purge --yes')).toContain('sudo apt remove umpire');
      expect(await fails('sh /opt/umpire/current/scripts/install.sh')).toContain('apt manages Umpire here');
      expect(await pid()).toBe(before);
    });

    it('goes back if an upgrade does not start, and does not try it again with every run of apt', async () => {
      await buildLaterPackage(server, file, '/root/broken.deb', '98.0.0', "echo 'process.exit(70)' >dist/src/main.js");
      await keepingEveryVote(async () => {
        expect(await fails(apt('install /root/broken.deb'))).toMatch(/is running again[^]*--allow-downgrades/);
        expect([await running(), await packaged()]).toEqual([VERSION, '98.0.0 half-configured']);
        const before = await pid();
        expect(await run(apt('install --fix-broken'))).toContain('not tried again');
        expect(await pid()).toBe(before);
        await run(apt(`install --allow-downgrades ${file}`));
        expect([await running(), await packaged()]).toEqual([VERSION, `${VERSION} installed`]);
      });
    });

    it('backs up before an upgrade, and keeps the way back when the installer is run again', async () => {
      await buildLaterPackage(server, file, '/root/later.deb', '99.0.0', `${ADD_MIGRATION}\n${CHANGE_SUPPORT_FILE}`);
      const before = await backups();
      await keepingEveryVote(async () => {
        const said = await run(apt('install /root/later.deb'));
        expect(said).toMatch(/Upgraded from[^]*umpire campaign reconcile --all[^]*\/manual\/changelog/);
        expect(nextCommandIn(said), said).toBe('umpire status');
        expect([await running(), await backups()]).toEqual(['99.0.0', before + 1]);
        const previous = await run('readlink /opt/umpire/previous');
        expect(await run(`umpire install --tunnel-address ${NAME}`)).not.toMatch(/support files|changelog/);
        expect(await run('readlink /opt/umpire/previous')).toBe(previous);
      });
    });

    it('refuses a downgrade that could not open the database, and accepts it after a rollback', async () => {
      await keepingEveryVote(async () => {
        const before = await pid();
        expect(await fails(apt(`install --allow-downgrades ${file}`))).toContain('sudo umpire install --rollback');
        expect([await pid(), await packaged()]).toEqual([before, '99.0.0 installed']);
        expect(await run('umpire install --rollback')).toContain('backup from before it is restored');
        await run(apt(`install --allow-downgrades ${file}`));
        expect([await running(), await packaged()]).toEqual([VERSION, `${VERSION} installed`]);
        await run('umpire unfreeze --yes');
        expect(await run('umpire customers -q')).toBe('ACME\n');
      });
    });

    it('is not removed in the middle of a job', async () => {
      const reload = await holdReload(nodes[0] as LabHost);
      await run('umpire offboard duo --yes --detach');
      await reload.reached();
      const before = await pid();
      expect(await fails(apt('remove umpire'))).toContain('a job is running');
      expect([await pid(), await packaged()]).toEqual([before, `${VERSION} installed`]);
      await reload.fail();
      await expect
        .poll(() => run('umpire jobs --state undone -q'), { timeout: 180_000, interval: 1_000 })
        .toBe('duo\n');
    });

    it('keeps the data when it is removed, or purged without an answer, and continues with it', async () => {
      const before = await backups();
      await keepingEveryVote(async () => {
        expect(await run(apt('remove umpire'))).toContain('no longer renewed');
        expect(await existing([...PROGRAM, ...DATA])).toEqual(DATA);
        expect(await run(apt('purge umpire'))).toMatch(/This stays[^]*umpire-kek/);
        expect(await existing(DATA)).toEqual(DATA);
        await run(apt(`install ${file}`));
        expect([await run('umpire customers -q'), await backups()]).toEqual(['ACME\n', before + 1]);
        await run('umpire wait duo');
      });
    });

    it('deletes the data only if the question of the purge is answered with yes', async () => {
      const purge = (answer: string) =>
        run(`echo ${answer} | DEBIAN_FRONTEND=teletype script -qec 'dpkg --purge umpire' /dev/null`);
      expect(await purge('no')).toContain('key file for good?');
      expect(await existing([...PROGRAM, ...DATA])).toEqual(DATA);

      await server.writeFile('/usr/sbin/policy-rc.d', '#!/bin/sh\nexit 101\n', 0o755);
      expect(await run(apt(`install ${file}`))).toContain('Services cannot be started here');
      await fails('pgrep -u umpire');
      await purge('yes');
      expect(await existing([...PROGRAM, ...DATA])).toEqual([]);
      await fails('getent passwd umpire umpire-listener | grep .');
      await fails('getent group umpire umpire-listener | grep .');
      for (const node of nodes) expect(await hasVote(node), node.name).toBe(true);
    });

    describe('after version 1.1.0 has taken over a login account', () => {
      const account = (name: string) => run(`getent passwd ${name}; getent group ${name}`);
      const installEarlier = async (): Promise<void> => {
        await run(`useradd --create-home --shell /bin/bash umpire && ${INSTALL} --tunnel-address ${NAME}`);
        await run('/usr/local/bin/umpire api POST customers name=Earlier');
      };
      const purge = () =>
        run(`echo umpire umpire/delete-data boolean true | debconf-set-selections; ${apt('purge umpire')}`);

      beforeAll(async () => {
        await run('rm -f /usr/sbin/policy-rc.d');
        await copyReleasedTreeTo(server, '1.1.0');
      });

      it('warns at the upgrade, and a purge deletes only the account that was created for it', async () => {
        await installEarlier();
        const before = await account('umpire');
        expect(await run(apt(`install ${file}`))).toMatch(/Upgraded from[^]*Warning: The user "umpire" is a login/);
        expect(await purge()).toContain('The user "umpire" and its group stay');
        expect([await existing([...PROGRAM, ...DATA]), await account('umpire')]).toEqual([[], before]);
        await fails('getent passwd umpire-listener');
        await run('userdel umpire');
      });

      it('gets an account of its own with the commands of the manual', async () => {
        await installEarlier();
        await run(apt(`install ${file}`));
        const manual = readFileSync(join(PROJECT, 'docs/how-to/install.md'), 'utf8');
        const lines = /^## Accounts$[^]*?```console\n([^]*?)\n```/m.exec(manual)?.[1] ?? 'false';
        expect(await run(`set -e\n${lines.replaceAll('$ ', '').replaceAll('NEW-NAME', 'anna')}`)).not.toContain(
          'Warning',
        );
        expect(await run('umpire customers -q; ss -Hltn sport = :443')).toMatch(/^Earlier\n.*:443/);
        await run('umpire backup');
        expect(await run(`find ${DATA.join(' ')} /run/umpire-listener.sock -user anna -o -group anna`)).toBe('');
        const before = await account('anna');
        await purge();
        expect(await account('anna')).toBe(before);
        await fails('getent passwd umpire');
      });
    });
  });
};
