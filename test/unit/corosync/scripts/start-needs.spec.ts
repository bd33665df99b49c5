import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost, scriptText } from './change-script.ts';

const host = forEachTest(() => ScriptHost.make());

const obstaclesOf = async (call: string): Promise<string> => {
  const text = scriptText('start-needs').replaceAll(/\/(proc|etc\/corosync)\//g, `${host.directory}/`);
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
  it.each([
    ['secauth: on', 128, ''],
    ['secauth: on', 0, 'key-missing'],
    ['crypto_hash: sha256', 127, 'key-missing'],
    ['secauth: on\n  crypto_hash: none', 0, ''],
    ['# secauth: on', 0, ''],
    ['secauth: on\n  key: in-the-file', 0, ''],
    ['secauth: on\n  keyfile: /nowhere/key', 128, 'key-missing'],
  ])('is known with %j and a key of %i bytes', async (settings, bytes, obstacle) => {
    await writeFile(`${host.directory}/corosync.conf`, `totem {\n  ${settings}\n}\n`);
    if (bytes > 0) await writeFile(`${host.directory}/authkey`, 'k'.repeat(bytes));
    expect(await obstaclesOf('node_needs /nowhere')).toBe(obstacle);
  });

  it.each([
    ['HERE/corosync.log', ''],
    ['HERE/gone/corosync.log', 'log-denied'],
    ['HERE/', 'log-denied'],
    ['/var/log/made-by-systemd/corosync.log', ''],
  ])('is known with the log file %s, which is not created', async (path, obstacle) => {
    await host.program('systemctl', 'echo made-by-systemd');
    await writeFile(
      `${host.directory}/corosync.conf`,
      `logging {\n  logfile: ${path.replace('HERE', host.directory)}\n}\n`,
    );
    expect(await obstaclesOf('node_needs /nowhere')).toBe(obstacle);
    expect(await readdir(host.directory)).not.toContain('corosync.log');
  });
});
