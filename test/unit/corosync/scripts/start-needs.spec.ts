import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost, scriptText } from './change-script.ts';

const host = forEachTest(() => ScriptHost.make());

const obstaclesOf = async (call: string): Promise<string> => {
  const text = scriptText('unit-needs', 'start-needs').replaceAll(/\/(proc|etc\/corosync)\//g, `${host.directory}/`);
  return (await host.runAlone(`${text}\n${call}\n`)).stdout.trim();
};

const listing = (trust: string): string => String.raw`printf 'Nickname\nQNetd Cert     ${trust}\n'`;

describe('what qnetd needs at its next start (invariant 52)', () => {
  it.each([
    ['opens', listing('u,u,u'), ''],
    ['opens only for root', `[ -z "$AS" ] || exit 255; ${listing('u,u,u')}`, 'database-denied'],
    ['opens for nobody', 'exit 255', 'database-damaged'],
    ['cannot be tried', 'exit 1', 'unknown'],
    ['lacks its key', listing(',,'), 'database-damaged'],
  ])('is known if its database %s', async (_, certutil, obstacle) => {
    await mkdir(`${host.directory}/7`);
    await writeFile(`${host.directory}/7/status`, 'Uid:\t61\t61\t61\t61\nGid:\t62\t62\t62\t62\nGroups:\t62 63 \n');
    const asQnetd = '-t 7 -m setpriv --reuid=61 --regid=62 --groups=62,63';
    await host.program('nsenter', `case "$*" in "${asQnetd} certutil "*) AS=qnetd exec certutil ;; esac`);
    await host.program('certutil', certutil);
    expect(await obstaclesOf('qnetd_needs 7 || echo unknown')).toBe(obstacle);
  });
});

describe('what corosync needs at its next start (invariant 52)', () => {
  const EXITING = 'error   [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1445.';

  it.each([
    [0, 'notice  [MAIN  ] Corosync Cluster Engine exiting normally', 'none'],
    [8, 'parser error: line 3', 'config-refused parser error: line 3\nno digest'],
    [8, `error   [MAIN  ] Could not open /key: gone\n\n${EXITING}`, 'key-missing Could not open /key: gone\nno digest'],
    [1, 'unshare: unshare failed: Operation not permitted', 'unknown\nno digest'],
    [137, '', 'unknown\nno digest'],
  ])('is known if its own test ends with %i and %j', async (status, said, expected) => {
    await host.program('systemctl', 'true');
    await host.program('unshare', `echo '${said}' >&2; exit ${status}`);
    expect(await obstaclesOf('corosync_needs || echo unknown; key_digest || echo no digest')).toBe(expected);
  });

  it.each([
    ['secauth: on', 'HERE/authkey'],
    ['crypto_hash: sha256', 'HERE/authkey'],
    ['secauth: on\n  crypto_hash: none', ''],
    ['# secauth: on', ''],
    ['secauth: on\n  key: in-the-file', ''],
    ['secauth: on\n  keyfile: /nowhere/key', '/nowhere/key'],
  ])('includes with %j the key %j', async (settings, key) => {
    await writeFile(`${host.directory}/corosync.conf`, `totem {\n  ${settings}\n}\n`);
    expect(await obstaclesOf('find_key; echo "$key"')).toBe(key.replace('HERE', host.directory));
  });

  it.each([
    ['HERE/corosync.log', ''],
    ['HERE/gone/corosync.log', 'log-denied'],
    ['HERE/', 'log-denied'],
    ['/var/log/made-by-systemd/corosync.log', ''],
  ])('is known with the log file %s, which is not created', async (path, obstacle) => {
    await host.program('systemctl', 'echo made-by-systemd');
    await host.program('unshare', 'true');
    await writeFile(
      `${host.directory}/corosync.conf`,
      `logging {\n  logfile: ${path.replace('HERE', host.directory)}\n}\n`,
    );
    expect(await obstaclesOf('corosync_needs')).toBe(obstacle);
    expect(await readdir(host.directory)).not.toContain('corosync.log');
  });
});

describe('what a unit needs at its next start (invariant 52)', () => {
  const RUNNING = '-s req -S a=1';

  const needs = async ({
    settings = `OPTIONS="${RUNNING}"`,
    more = '',
    library = 'libc.so.6 => /lib/libc.so.6',
    name = 'corosync-qnetd',
  }) => {
    const { directory } = host;
    const program = `${directory}/${name}`;
    await mkdir(`${directory}/7`);
    await writeFile(`${directory}/7/cmdline`, `${directory}/corosync-qnetd -f ${RUNNING} `.replaceAll(' ', '\0'));
    await writeFile(`${directory}/7/environ`, `OPTIONS=${RUNNING}\0`);
    await writeFile(`${directory}/defaults`, `${settings}\n`);
    for (const present of ['corosync-qnetd', 'wrapper']) await host.program(present, 'exit 1');
    await host.program('ldd', `echo '\t${library}'`);
    const start = `ExecStart={ path=${program} ; argv[]=${program} -f $OPTIONS ; ignore_errors=no ; pid=7 }`;
    await host.program(
      'systemctl',
      `echo 'MainPID=7\n${start}\nEnvironmentFiles=${directory}/def* (ignore_errors=no)\n${more}'`,
    );
    return (await obstaclesOf('unit_needs qnetd || echo unknown')).replaceAll(`${directory}/`, '');
  };

  it.each([
    {},
    { settings: '#OPTIONS="-p 1"' },
    { settings: `OPTIONS=-p 1\n OPTIONS = '${RUNNING}'\r` },
    { settings: 'OPTIONS="-d -s req -S listen_backlog=1024,a=1"' },
    { settings: 'OPTIONS="-s req\n-S a=1"' },
    { settings: 'OPTIONS=-s req \\\n-S a=1' },
    { more: 'EnvironmentFiles=/gone (ignore_errors=yes)' },
    { name: 'wrapper', settings: 'OPTIONS=other' },
    { library: 'not a dynamic executable' },
  ])('is there with %j', async (unit) => {
    expect(await needs(unit)).toBe('');
  });

  it.each([
    [
      { settings: 'OPTIONS="-S a=2"' },
      'options-changed its command line has been changed to: corosync-qnetd -f -S a=2',
    ],
    [{ more: 'EnvironmentFiles=/gone (ignore_errors=no)' }, 'environment-missing its EnvironmentFile /gone is missing'],
    [{ name: 'gone' }, 'program-missing its program gone is missing or not executable'],
    [{ library: 'libnss3.so => not found' }, 'program-missing a library does not load: libnss3.so => not found'],
  ])('is lacking with %j', async (unit, obstacle) => {
    expect(await needs(unit)).toBe(obstacle);
  });
});
