import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { DirectoryInUse, lockDirectory } from '../../../../src/platform/database/directory-lock.ts';
import { directoryForEachTest } from '../../../runner/set-up.ts';

const MODULE = new URL('../../../../src/platform/database/directory-lock.ts', import.meta.url).href;
const HOLD = `
  const { lockDirectory } = await import(process.argv[1]);
  lockDirectory(process.argv[2]);
  // Nothing refers to the lock, but it must survive garbage collection.
  for (let turn = 0; turn < 5; turn += 1) { gc(); await new Promise((go) => setTimeout(go, 5)); }
  process.stdout.write('held');
  setInterval(() => undefined, 1000);
`;

describe('the lock of a data directory', () => {
  const directory = directoryForEachTest();

  /** Another process that holds the lock. */
  const holder = async () => {
    const child = spawn(process.execPath, ['--expose-gc', '--input-type=module', '-e', HOLD, MODULE, directory]);
    await once(child.stdout, 'data');
    return child;
  };

  it('is refused while another process holds it, with a message that names the directory', async () => {
    const other = await holder();
    expect(() => lockDirectory(directory)).toThrow(DirectoryInUse);
    expect(() => lockDirectory(directory)).toThrow(directory);
    other.kill('SIGKILL');
    await once(other, 'exit');
  });

  it('is free at once when the process that held it was killed (invariant 8)', async () => {
    const other = await holder();
    other.kill('SIGKILL');
    await once(other, 'exit');
    lockDirectory(directory).release();
  });

  it('cannot be taken twice in one process until it is released', () => {
    const first = lockDirectory(directory);
    expect(() => lockDirectory(directory)).toThrow(DirectoryInUse);
    first.release();
    lockDirectory(directory).release();
  });

  it('leaves nothing but its own file', () => {
    lockDirectory(directory).release();
    expect(readdirSync(directory)).toEqual(['lock.sqlite']);
  });

  it('creates the directory with access for its owner only', () => {
    const inner = join(directory, 'new');
    lockDirectory(inner).release();
    expect(statSync(inner).mode & 0o777).toBe(0o700);
  });

  it('distinguishes other errors from a held lock', () => {
    expect(() => lockDirectory('/proc/version/nowhere')).toThrow(/ENOTDIR|EEXIST/);
  });
});
