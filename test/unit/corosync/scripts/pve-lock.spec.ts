import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { ScriptHost } from './change-script.ts';

const QUORATE = 'Nodes: 2\nQuorate: Yes\nTotal votes: 2\nQuorum: 2\n';
const sum = (text: string): string => createHash('sha256').update(text).digest('hex');

let host: ScriptHost;
const inPve = (path: string): string => join(host.directory, 'pve', path);
const lock = (): string => inPve('priv/lock/file-corosync_conf');

beforeEach(async () => {
  host = await ScriptHost.make();
  await host.prints(QUORATE);
  await mkdir(inPve('priv'), { recursive: true });
  await writeFile(inPve('corosync.conf'), 'old');
});
afterEach(() => host[Symbol.asyncDispose]());

const swap = () => {
  const text = SCRIPTS.swapConfig.text
    .replaceAll('/etc/pve', inPve(''))
    .replaceAll('/run/umpire', join(host.directory, 'umpire'));
  const args = ['cluster-1', '1', 'ours', inPve('corosync.conf'), sum('old'), sum('new'), '2'];
  return host.runAlone(`PAYLOAD_CONFIG=${btoa('new')}\n${text}`, ...args);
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
    expect([lock(), inPve('corosync.conf.new')].filter((path) => existsSync(path))).toEqual([]);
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

  it('is left alone while another tool holds the lock, and pmxcfs is asked to release a stale one', async () => {
    await mkdir(lock(), { recursive: true });
    expect((await swap()).stderr).toContain('config_being_edited');
    expect(await readFile(inPve('corosync.conf'), 'utf8')).toBe('old');
    expect((await stat(lock())).mtimeMs).toBe(0);
  });
});
