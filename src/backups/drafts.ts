import { existsSync, mkdtempDisposableSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { lockDirectory } from '../platform/database/directory-lock.ts';

const PREFIX = '.umpire-draft-';
/** Up to 1.2.0. A folder of the user could have such a name too, but has no draft in it. */
const EARLIER_NAME = /^\.umpire-\w{6}$/;

/** A folder for a backup that is being written or restored. Nobody else can enter it, and its lock shows that its process is alive. */
export const createDraftFolder = (directory: string): Disposable & { readonly path: string } => {
  using stack = new DisposableStack();
  const { path } = stack.use(mkdtempDisposableSync(join(directory, PREFIX)));
  stack.adopt(lockDirectory(path), (lock) => lock.release());
  return Object.assign(stack.move(), { path });
};

/** Removes what killed backups and restores have left. @returns whether there was anything */
export const removeDeadDrafts = async (directory: string): Promise<boolean> => {
  let isFound = false;
  for (const name of await readdir(directory).catch(() => [])) {
    const path = join(directory, name);
    const isDraft = name.startsWith(PREFIX) || (EARLIER_NAME.test(name) && existsSync(join(path, 'draft')));
    if (!isDraft || !existsSync(path)) continue;
    try {
      lockDirectory(path).release();
      await rm(path, { recursive: true, force: true });
      isFound = true;
    } catch {
      // Its process is still writing, or the folder is another user's.
    }
  }
  return isFound;
};
