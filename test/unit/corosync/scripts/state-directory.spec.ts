import { mkdir, readdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { stateFaultIn } from '../../../../src/corosync/facts/state-fault.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost, scriptText } from './change-script.ts';

const NONCE = '0123456789abcdef';
const ROOMY = '1021994 4096 5000 5000 100 50';

const host = forEachTest(() => ScriptHost.make());
const at = (path: string): string => `${host.directory}/${path}`;

/** @param space the type, block size, available and free blocks, and all and free inodes of the file system */
const look = async (space = ROOMY, exitStatus = 0) => {
  await host.program('stat', `echo ${space}`);
  await host.program('systemctl', `echo ${exitStatus}`);
  const text = `${scriptText('report', 'state-directory')}\nsection stateFault state_fault\n`
    .replaceAll('/run/', at(''))
    .replaceAll('/proc/', at('proc/'))
    .replaceAll('/etc/corosync/', at(''))
    .replaceAll('/var/lib/corosync', at('state'));
  return stateFaultIn(readSections((await host.runAlone(text, NONCE)).stdout, NONCE));
};

describe('the state directory of corosync (invariant 52)', () => {
  it.each([
    ['has room', ROOMY, undefined],
    ['is full', '1021994 4096 10 10 100 50', 'disk_full'],
    ['has only the reserve of ext4 left, which root may use', 'ef53 4096 0 90000 100 50', undefined],
    ['has only what ext4 keeps for itself', 'ef53 4096 0 4096 100 50', 'disk_full'],
    ['has no inodes left', 'ef53 4096 5000 5000 100 0', 'no_inodes'],
    ['does not count inodes, as with Btrfs', '9123683e 4096 5000 5000 0 0', undefined],
  ])('is left as it is on a disk that %s', async (_, space, fault) => {
    await mkdir(at('state'));
    await writeFile(at('state/ringid_1'), 'sequence');
    expect((await look(space))?.fault).toBe(fault);
    expect(await readdir(at('state'))).toEqual(['ringid_1']);
    expect(await readFile(at('state/ringid_1'), 'utf8')).toBe('sequence');
  });

  it('gets no file from the check', async () => {
    await mkdir(at('state'));
    expect(await look()).toBeUndefined();
    expect(await readdir(at('state'))).toEqual([]);
  });

  it('is not writable if its ring id cannot be opened', async () => {
    await mkdir(at('state/ringid_1'), { recursive: true });
    expect(await look()).toEqual({ fault: 'not_writable', directory: at('state') });
  });

  it.each([
    [0, undefined],
    [21, 'missing'],
  ])('may be created at the next start, unless corosync has exited over it: status %i', async (status, fault) => {
    expect((await look(ROOMY, status))?.fault).toBe(fault);
  });

  it('is the configured one, as the running corosync sees it', async () => {
    await Promise.all(['state', 'own', 'proc/7', 'mounts'].map((path) => mkdir(at(path), { recursive: true })));
    await writeFile(at('corosync.conf'), `system {\n  state_dir: ${at('own')}\n}\n`);
    expect(await look()).toBeUndefined();
    await writeFile(at('corosync.pid'), '7\n');
    await writeFile(at('proc/7/comm'), 'corosync\n');
    await symlink(at('mounts'), at('proc/7/root'));
    expect(await look()).toEqual({ fault: 'missing', directory: at('own') });
  });

  it.each([
    ['obstacle', 'disk_full'],
    ['stateFault', 'disk_full /srv/$(reboot)'],
  ])('is the usual one if the section %s says "%s"', (name, stdout) => {
    const sections = new Map([[name, { exitCode: 0, stdout, stderr: '' }]]);
    expect(stateFaultIn(sections)).toEqual({ fault: 'disk_full', directory: '/var/lib/corosync' });
  });
});
