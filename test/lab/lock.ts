import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { open, type FileHandle } from 'node:fs/promises';

/**
 * Waits until no other process has locked this directory. The lock belongs to the handle (flock(2)): it lasts until this process,
 * and every child that has inherited the handle, has closed it or ended.
 */
export async function lockDirectory(directory: string, signal?: AbortSignal): Promise<FileHandle> {
  const handle = await open(directory);
  try {
    // Detached, so that a terminal's Ctrl-C cannot break off a clean-up that waits here.
    const flock = spawn('flock', ['0'], { stdio: [handle.fd, 'ignore', 'ignore'], detached: true, signal });
    await once(flock, 'exit');
    if (flock.exitCode !== 0) throw new Error(`${directory} could not be locked`);
    return handle;
  } catch (failure) {
    await handle.close();
    throw failure;
  }
}
