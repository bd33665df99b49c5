import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { chmod, mkdir, readdir, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import type { Script } from '../../../../src/platform/ssh/script.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost } from './change-script.ts';

const QUORATE = 'Nodes: 2\nQuorate: Yes\nTotal votes: 2\nQuorum: 2\n';
const sum = (text: string): string => createHash('sha256').update(text).digest('hex');

const inPve = (path: string): string => join(host.directory, 'pve', path);
const lock = (): string => inPve('priv/lock/file-corosync_conf');

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  await host.prints(QUORATE);
  await mkdir(inPve('priv'), { recursive: true });
  await writeFile(inPve('corosync.conf'), 'old');
});

const run = (script: Script, ...args: readonly string[]) => {
  const text = script.text.replaceAll('/etc/pve', inPve('')).replaceAll('/run/umpire', join(host.directory, 'umpire'));
  return host.runAlone(`PAYLOAD_CONFIG=${btoa('new')}\n${text}`, 'cluster-1', '1', 'ours', ...args);
};
const swap = (to = 'new') => run(SCRIPTS.swapConfig, inPve('corosync.conf'), sum('old'), sum(to), '2');
const files = async (): Promise<string[]> => (await readdir(inPve(''), { recursive: true })).toSorted();
const CLEAN = ['corosync.conf', 'priv', 'priv/lock'];

/** As a power cut before the rename, which also empties /run. */
const interruptWrite = async (): Promise<void> => {
  await host.program('mv', 'case $* in *corosync.conf) kill -KILL "$PPID" ;; *) exec /bin/mv "$@" ;; esac');
  await swap();
  for (const name of ['mv', 'umpire']) await rm(join(host.directory, name), { recursive: true });
  expect(await files()).toEqual(expect.arrayContaining(['corosync.conf.umpire-new', 'priv/lock/file-corosync_conf']));
};

describe('corosync.conf on Proxmox VE', () => {
  it('is replaced under the lock of Proxmox VE’s own tools, which is then released (invariant 12)', async () => {
    await host.program('sync', `ls ${inPve('priv/lock')} >${host.directory}/held`);
    expect(await swap()).toMatchObject({ exitCode: 0 });
    expect(await readFile(inPve('corosync.conf'), 'utf8')).toBe('new');
    expect(await readFile(join(host.directory, 'held'), 'utf8')).toBe('file-corosync_conf\n');
    expect(existsSync(lock())).toBe(false);
  });

  it('is left alone if a node is lost while the writes before the rename wait (invariant 4)', async () => {
    await host.program('sync', `sed -i 1d ${host.directory}/members`);
    expect((await swap()).stderr).toContain('votes_missing');
    expect(await readFile(inPve('corosync.conf'), 'utf8')).toBe('old');
    expect(await files()).toEqual(CLEAN);
  });

  it.each([
    ['takes over the lock that it could not release itself', () => Promise.resolve(), 0],
    ['does not take over that lock once another tool has it', () => utimes(lock(), 1, 1), 70],
  ])('%s', async (_, meanwhile, exitCode) => {
    await host.program('rmdir', 'exit 1');
    await swap();
    await rm(join(host.directory, 'rmdir'));
    await writeFile(inPve('corosync.conf'), 'old');
    await meanwhile();
    expect(await swap()).toMatchObject({ exitCode });
    expect(existsSync(lock())).toBe(exitCode !== 0);
  });

  it('is replaced without touching a person’s corosync.conf.new', async () => {
    await writeFile(inPve('corosync.conf.new'), 'mine');
    expect(await swap()).toMatchObject({ exitCode: 0 });
    expect(await readFile(inPve('corosync.conf.new'), 'utf8')).toBe('mine');
  });

  it.each([
    ['an undo that has nothing to write', () => swap('old')],
    ['the wait for the lock', () => run(SCRIPTS.awaitPveLock, '0', '0')],
  ])('loses the traces of an interrupted write in %s (invariant 9)', async (_, next) => {
    await interruptWrite();
    expect(await next()).toMatchObject({ exitCode: 0 });
    expect(await files()).toEqual(CLEAN);
  });

  it('keeps the lock and the file of a write on another node, which may still be running', async () => {
    await interruptWrite();
    const before = await files();
    await host.program('uname', 'echo another-node');
    await run(SCRIPTS.awaitPveLock, '0', '0');
    expect((await swap()).stderr).toContain('config_being_edited');
    expect(await files()).toEqual(before);
  });

  it('is left alone while another tool holds the lock, and pmxcfs is asked to release a stale one', async () => {
    await mkdir(lock(), { recursive: true });
    expect((await swap()).stderr).toContain('config_being_edited');
    expect(await readFile(inPve('corosync.conf'), 'utf8')).toBe('old');
    expect((await stat(lock())).mtimeMs).toBe(0);
  });
});

describe('the wait for the lock', () => {
  beforeEach(() => mkdir(lock(), { recursive: true }));

  it('lasts until pmxcfs releases it', async () => {
    await host.program('touch', `[ ! -e ${host.directory}/asked ] || rmdir ${lock()}; : >${host.directory}/asked`);
    expect(await run(SCRIPTS.awaitPveLock, '600', '0')).toMatchObject({ exitCode: 0 });
    expect(existsSync(lock())).toBe(false);
  });

  it('has a limit of its own without quorum', async () => {
    await chmod(lock(), 0o500);
    expect(await run(SCRIPTS.awaitPveLock, '600', '0')).toMatchObject({ exitCode: 0 });
    expect(existsSync(lock())).toBe(true);
  });
});
