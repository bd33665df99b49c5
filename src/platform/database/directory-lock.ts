import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import { orNull } from '../../kernel/or-null.ts';

/** Another process uses this data directory. */
export class DirectoryInUse extends Error {
  constructor(directory: string, processId: string | null) {
    const which = processId === null ? 'another process' : `process ${processId}`;
    super(`${which} of Umpire is already using the data directory ${directory}. Stop it first.`);
  }
}

/** Held as long as the process lives, or until it is released. */
export interface DirectoryLock {
  release(): void;
}

/** Keeps the connections from being garbage-collected, which would release their locks. */
const held = new Set<Sqlite.Database>();

/** The file only serves the message, so a full disk must not fail the lock. */
const noteHolder = (file: string): void => {
  try {
    // Root may have left it.
    rmSync(file, { force: true });
    writeFileSync(file, `${process.pid}\n`, { mode: 0o600 });
  } catch {
    // The message then has no process id.
  }
};

const holderIn = (file: string): string | null => orNull(() => /^\d+$/m.exec(readFileSync(file, 'utf8')))?.[0] ?? null;

/**
 * Makes sure that only one process uses a data directory, because writes are serialised within the process. The lock is a SQLite lock on a
 * separate file: the kernel releases it when the process ends, however it ends.
 * @throws DirectoryInUse
 */
export const lockDirectory = (directory: string): DirectoryLock => {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const holderFile = join(directory, 'lock.pid');
  const lock = new Sqlite(join(directory, 'lock.sqlite'), { timeout: 0 });
  try {
    lock.exec('BEGIN EXCLUSIVE');
  } catch (thrown) {
    lock.close();
    const isBusy = thrown instanceof Sqlite.SqliteError && thrown.code.startsWith('SQLITE_BUSY');
    throw isBusy ? new DirectoryInUse(directory, holderIn(holderFile)) : thrown;
  }
  held.add(lock);
  noteHolder(holderFile);
  return {
    release: () => {
      if (held.delete(lock)) rmSync(holderFile, { force: true });
      lock.close();
    },
  };
};
