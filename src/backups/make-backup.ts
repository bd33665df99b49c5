import { existsSync } from 'node:fs';
import { chmod, link, mkdir, open } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { MIGRATIONS } from '../../migrations/migrations.ts';
import type { Instant } from '../kernel/time.ts';
import type { Config } from '../platform/config/config.ts';
import { readKekFile } from '../platform/config/kek-file.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { bytesForBackup } from '../platform/database/database-space.ts';
import { openDatabase } from '../platform/database/open-database.ts';
import { copyFromPostgres } from '../platform/database/postgres-copies.ts';
import { snapshotOfFile } from '../platform/database/snapshot.ts';
import { changeIfThere, copyFileTo, openFile, sqliteFileIn } from '../platform/database/sqlite-file.ts';
import { formatBytes, reserveOf, spaceAt } from '../platform/files/disk-space.ts';
import { giveToService } from '../platform/files/give-to-service.ts';
import { createDraftFolder, removeDeadDrafts, backupName, backupsIn } from './stored-backups.ts';
import { MARK_AS_BACKUP } from './restores.store.ts';

export type DatabasePlace = Pick<Config, 'dataDirectory' | 'databaseUrl' | 'kekFile'> &
  Partial<Pick<Config, 'backups'>>;

/** Backs up the database, also while the service runs. @returns the path of the file, which appears complete or not at all */
export const makeBackup = async (
  place: DatabasePlace,
  directory: string,
  at: Instant,
  isExtra = false,
): Promise<string> => {
  if (resolve(directory) === dirname(resolve(place.kekFile)))
    throw new Error(
      `${directory} holds the key file. Choose another directory: a backup and its key together reveal every secret`,
    );
  const path = join(directory, backupName(at, isExtra));
  await writeBackup(place, path);
  return path;
};

export const writeBackup = async (place: DatabasePlace, path: string): Promise<void> => {
  const { dataDirectory, databaseUrl, backups } = place;
  const directory = dirname(path);
  if (databaseUrl === null && !existsSync(sqliteFileIn(dataDirectory)))
    throw new Error(`there is no database in ${dataDirectory}. Set UMPIRE_DATA or DATABASE_URL as for Umpire`);
  await mkdir(directory, { recursive: true, mode: 0o700 });
  await removeDeadDrafts(directory);
  await requireSpace(directory, await bytesForBackup(place));
  const serial = 1 + Math.max(0, ...(await backupsIn(directory)).map((other) => other.serial ?? 0));
  using scratch = createDraftFolder(directory);
  // The service sends such a backup to its standby, and removes the draft if this process is killed.
  const isForService = resolve(directory) === (backups && resolve(backups.directory));
  if (isForService) for (const name of ['lock.sqlite', '.']) await giveToService(join(scratch.path, name), directory);
  if (databaseUrl !== null) {
    await (
      await openDatabase({ url: null, dataDirectory: scratch.path, entities: [], migrations: MIGRATIONS })
    ).close();
    await copyFromPostgres(databaseUrl, sqliteFileIn(scratch.path));
  }
  const draft = join(scratch.path, 'draft');
  await copyFileTo(sqliteFileIn(databaseUrl === null ? dataDirectory : scratch.path), draft);
  await chmod(draft, 0o600);
  // The mark's own commit would otherwise wait for the whole file, and block the service meanwhile.
  await flush(draft);
  markAsBackup(draft);
  setSerial(draft, serial);
  if (isForService) await giveToService(draft, directory);
  // Unlike a rename, this never replaces a file.
  await link(draft, path);
  await flush(directory);
};

const setSerial = (path: string, serial: number): void => {
  using file = openFile(path);
  file.pragma(`user_version = ${serial}`);
};

/** The database may be on the same disk, and must not lose its room to a backup. */
const requireSpace = async (directory: string, bytes: number): Promise<void> => {
  const space = await spaceAt(directory);
  if (space === null || space.freeBytes >= bytes + reserveOf(space)) return;
  const needed = formatBytes(bytes + reserveOf(space));
  const free = formatBytes(space.freeBytes);
  throw new Error(
    `a backup needs ${needed} in ${directory}, and only ${free} are free. Delete old backups, or enlarge the disk`,
  );
};

/** Every service has one secret, the key of its audit log. A sealed text names the key that opens it. */
export const hasKeyOf = async (backup: string, kekFile: string): Promise<boolean> => {
  await using snapshot = snapshotOfFile(backup);
  try {
    const file = readKekFile(kekFile);
    const ids = file ? [file.kek, ...file.older].map(({ id }) => id) : [];
    const rows = snapshot.rows<{ sealed: string }>('SELECT sealed_private_key AS sealed FROM audit_log_key');
    for await (const { sealed } of rows) if (ids.includes(sealed.split(':')[1] ?? '')) return true;
    return false;
  } catch {
    return false;
  }
};

export const markAsBackup = (path: string): void => changeIfThere(path, 'restores', MARK_AS_BACKUP, [randomUUIDv7()]);

export const flush = async (path: string): Promise<void> => {
  await using file = await open(path, 'r');
  await file.sync();
};
