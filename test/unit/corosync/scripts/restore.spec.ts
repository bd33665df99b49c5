import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { chmod, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { RESTORE } from '../../../../src/corosync/scripts.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost } from './change-script.ts';

const VERSIONS = { before: '7', after: '8', restored: '9' };
const QUORATE = 'Nodes: 2\nQuorate: Yes\nTotal votes: 2\nQuorum: 2\n';

const at = (path: string): string => join(host.directory, path);
const master = (): string => at('etc/pve/corosync.conf');
const hasTimer = (): boolean => existsSync(at('var/lib/umpire/timer'));
const runs = (version: string): Promise<void> => writeFile(at('running'), version);

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  for (const path of ['etc/pve', 'var/lib/umpire/timer']) await mkdir(at(path), { recursive: true });
  for (const text of ['before', 'restored']) await writeFile(at(`var/lib/umpire/timer/${text}`), text);
  await writeFile(master(), 'after');
  await runs(VERSIONS.after);
  await host.prints(QUORATE);
  await host.cmapctl(`echo "totem.config_version (u64) = $(cat ${at('running')})"`);
  await host.program('systemctl', 'exit 1');
  const reload = `echo ${VERSIONS.restored} >${at('running')}`;
  await host.program('corosync-cfgtool', reload);
  // pmxcfs reloads corosync when the file is replaced.
  await host.program('mv', `/bin/mv "$@" && ${reload}`);
});

const restore = (role = 'writes') => {
  const text = RESTORE.text.replace(/^PATH=.*/m, '').replaceAll(/\/(etc|var|run)\//g, `${host.directory}$&`);
  const texts = Object.entries(VERSIONS).flatMap(([name, version]) => [
    createHash('sha256').update(name).digest('hex'),
    version,
  ]);
  return host.runAlone(text, 'timer', master(), role, ...texts, '2', '2', 'stops');
};

describe('the restore timer on Proxmox VE', () => {
  it.each([
    ['/etc/pve is empty', () => rm(master())],
    ['/etc/pve has no quorum', () => chmod(master(), 0o440)],
    ['a node is lost that corosync-quorumtool still lists', () => host.prints(QUORATE, 1)],
    ['a node is lost while its writes wait', () => host.program('sync', `sed -i 1d ${at('members')}`)],
  ])('waits if %s (invariants 4, 14)', async (_, arrange) => {
    await arrange();
    await restore();
    expect([await readFile(at('running'), 'utf8'), hasTimer()]).toEqual([VERSIONS.after, true]);
  });

  it('never writes a lower version, even if corosync has not loaded the change', async () => {
    await runs(VERSIONS.before);
    await restore('waits');
    expect(hasTimer()).toBe(true);
    await restore();
    expect([await readFile(master(), 'utf8'), hasTimer()]).toEqual(['restored', false]);
  });

  it('reloads if the reload of pmxcfs has failed', async () => {
    await writeFile(master(), 'restored');
    expect((await restore()).stdout).toContain('the previous configuration is restored');
  });

  it('gives up its attempt if corosync hangs, and so releases the lock of the host', async () => {
    await host.program('timeout', 'shift 3; exec /usr/bin/timeout -s KILL 0.1 "$@"');
    await host.cmapctl('exec sleep 600');
    expect([(await restore()).stdout, hasTimer()]).toEqual([expect.stringContaining('does not answer'), true]);
  });

  it('keeps an edit (invariant 12)', async () => {
    await writeFile(master(), 'edited');
    await restore();
    expect([await readFile(master(), 'utf8'), hasTimer()]).toEqual(['edited', false]);
  });
});
