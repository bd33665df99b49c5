import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost, scriptText } from './change-script.ts';

const INSTALL = scriptText('apt', 'install-packages');
const REMOVE = scriptText('apt', 'remove-packages');

/** The output of apt for an installation that adds two packages. */
const WOULD_INSTALL = [
  'Inst libnss3-tools (2:3.87.1-1+deb12u1 Debian:12 [amd64])',
  'Inst corosync-qnetd:amd64 (3.0.3-1 Debian:12 [amd64])',
  'Conf corosync-qnetd (3.0.3-1 Debian:12 [amd64])',
].join('\n');

let record: string;

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  record = join(host.directory, 'var/lib/umpire/packages-1');
  await writeFile(join(host.directory, 'would'), WOULD_INSTALL);
  await writeFile(join(host.directory, 'upgrades'), '');
  await installed('libnss3');
  await program('systemctl', [':']);
  await program('apt-get', [
    `echo "$NEEDRESTART_SUSPEND $SYSTEMD_OFFLINE" >>${host.directory}/switches`,
    'case "$*" in',
    // As on Proxmox VE without a subscription.
    '  *update) exit 100 ;;',
    `  "-s "*libnss3-tools=2:1*) cat ${host.directory}/would ;;`,
    `  "-s "*" install "*) cat ${host.directory}/upgrades ${host.directory}/would ;;`,
    `  "-s "*purge*) all=$*; printf 'Purg %s [1]\\n' \${all#* purge }; cat ${host.directory}/along 2>/dev/null || true ;;`,
    `  *" install "*) echo "$*" >${host.directory}/asked; printf '%s\\n' corosync-qnetd libnss3-tools >>${host.directory}/installed ;;`,
    `  "-q "*purge* | "-q "*" remove "*) echo "$*" >>${host.directory}/purged ;;`,
    'esac',
  ]);
  await program('dpkg-query', [`sort -u ${host.directory}/installed | sed 's/^/installed /'`]);
});

const program = (name: string, lines: readonly string[]) => host.program(name, lines.join('\n'));
const installed = (...names: readonly string[]) =>
  writeFile(join(host.directory, 'installed'), names.map((name) => `${name}\n`).join(''), { flag: 'a' });
const run = (text: string, ...args: readonly string[]) => {
  const own = text.replaceAll(/\/(?:var\/lib|etc\/corosync)\//g, (path) => `${host.directory}${path}`);
  return host.run(own, 'arbiter-1', '1', 'ours', record, ...args);
};
const install = () => run(INSTALL, 'corosync-qnetd', 'libnss3-tools');
/** The removed packages, or null. */
const purged = async (): Promise<string[] | null> => {
  const told = await readFile(join(host.directory, 'purged'), 'utf8').catch(() => null);
  return told?.trim().split(' purge ')[1]?.split(' ') ?? null;
};

describe('a run of apt (invariant 53)', () => {
  const textOf = (name: string) => readFile(join(host.directory, name), 'utf8').catch(() => null);
  /** Only version 2:1 of libnss3-tools works with the installed library. */
  const withPendingUpdate = async (priority: number) => {
    await writeFile(join(host.directory, 'upgrades'), 'Inst libnss3 [2:1] (2:3.87.1-1+deb12u1 Debian:12 [amd64])\n');
    const table = `2:1.9 100\n2:3.87.1-1+deb12u1 500\n500 http://deb bookworm/main amd64 Packages\n2:2 500\n2:1 ${priority}`;
    await program('apt-cache', [`[ "$2" != libnss3-tools ] || echo '${table}'`]);
  };

  it('keeps hooks and maintainer scripts from restarting anything', async () => {
    await install();
    await run(REMOVE);
    expect(await textOf('switches')).toBe('1 1\n'.repeat(5));
  });

  it('installs an older version if the newest needs an upgrade', async () => {
    await withPendingUpdate(500);
    expect(await install()).toMatchObject({ exitCode: 0 });
    expect(await textOf('asked')).toMatch(/ install corosync-qnetd libnss3-tools libnss3-tools=2:1\n$/);
  });

  it('is refused if a pin forbids that version', async () => {
    await withPendingUpdate(-1);
    expect(await install()).toMatchObject({ exitCode: 70, stderr: expect.stringContaining('also upgrade libnss3') });
    expect(await textOf('asked')).toBeNull();
  });

  it('finishes what an interrupted run of the same job has unpacked', async () => {
    await install();
    await writeFile(join(host.directory, 'would'), 'Conf corosync-qnetd (3.0.3-1 Debian:12 [amd64])');
    expect(await install()).toMatchObject({ exitCode: 0 });
  });
});

describe('packages that an installation added', () => {
  it('are reported, also on a second run, without those that were there', async () => {
    for (let times = 0; times < 2; times += 1)
      expect(await install()).toMatchObject({ exitCode: 0, stdout: 'corosync-qnetd\nlibnss3-tools\n' });
  });

  it('are removed by its undo, unlike packages that others have installed since', async () => {
    await install();
    await installed('htop');
    expect(await run(REMOVE)).toMatchObject({ exitCode: 0, stderr: '' });
    expect(await purged()).toEqual(['corosync-qnetd', 'libnss3-tools']);
  });

  it.each([
    ['the host has another of our qnetd instances', 'var/lib/umpire-qnetd/5411'],
    ['the qnetd that customers share has a database of ours', 'etc/corosync/qnetd/nssdb.umpire-2'],
    ['another job has found them there', 'var/lib/umpire/packages-2.brought'],
  ])('are kept if %s', async (_, place) => {
    await install();
    await mkdir(join(host.directory, place), { recursive: true });
    expect(await run(REMOVE)).toMatchObject({ exitCode: 0, stderr: '' });
    expect(await purged()).toBeNull();
  });

  it.each([
    ['dpkg has kept their configuration', 'dpkg'],
    ['a qnetd has left its CA', 'etc/corosync/qnetd/nssdb'],
  ])('are removed without a purge if %s (invariant 53)', async (_, place) => {
    await mkdir(join(host.directory, place), { recursive: true });
    await program('dpkg-query', [
      `[ ! -e ${host.directory}/dpkg ] || echo config-files corosync-qnetd`,
      `sed 's/^/installed /' ${host.directory}/installed`,
    ]);
    await install();
    expect(await run(REMOVE)).toMatchObject({ exitCode: 0 });
    expect(await readFile(join(host.directory, 'purged'), 'utf8')).toMatch(/ remove corosync-qnetd libnss3-tools\n$/);
  });

  it('are kept if removing them would also remove a package installed later', async () => {
    await install();
    await writeFile(join(host.directory, 'along'), 'Purg firefox-esr [1]\n');
    await run(REMOVE);
    expect(await purged()).toBeNull();
  });

  it('are kept if an older release recorded the existing packages instead of the added ones', async () => {
    await mkdir(join(record, '..'), { recursive: true });
    await writeFile(record, 'bash\nlibnss3\n');
    expect(await run(REMOVE)).toMatchObject({ exitCode: 0 });
    expect(await purged()).toBeNull();
  });
});
