import { existsSync } from 'node:fs';
import { lchown, mkdtempDisposable, readdir, rename, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { SILENT_MS } from '../access/sealing/shared-keys.ts';
import { MIGRATIONS } from '../../migrations/migrations.ts';
import { plus, type Instant } from '../kernel/time.ts';
import { lockDirectory } from '../platform/database/directory-lock.ts';
import { openDatabase } from '../platform/database/open-database.ts';
import { copyToPostgres, isInUse } from '../platform/database/postgres-copies.ts';
import { checkBackup, type BackupToCheck } from './check-backup.ts';
import { backupName, flush, writeBackup, type DatabasePlace } from './make-backup.ts';
import { sqliteFileIn } from '../platform/database/sqlite-file.ts';

type Restoring = BackupToCheck & DatabasePlace;

/** Does everything that a restore does, in a temporary directory. It touches neither the service nor a host. */
export const drill = async (backup: BackupToCheck): Promise<string[]> => {
  await using scratch = await mkdtempDisposable(join(tmpdir(), 'umpire-drill-'));
  return await checkBackup(backup, scratch.path);
};

/** Replaces the database of a stopped service, once the backup has passed its checks. The previous one is kept in the data directory. */
export const restoreBackup = async (restoring: Restoring, now: Instant): Promise<string[]> => {
  const { dataDirectory, databaseUrl } = restoring;
  if (!existsSync(dataDirectory))
    throw new Error(
      `${dataDirectory} does not exist. Create it for the user of the service: install -d -o umpire -g umpire -m 0700 ${dataDirectory}`,
    );
  await using after = new AsyncDisposableStack();
  after.defer(() => giveToOwner(restoring));
  if (databaseUrl === null) after.adopt(lockDirectory(dataDirectory), (lock) => lock.release());
  else if (await isInUse(databaseUrl, { from: plus(now, -SILENT_MS), to: plus(now, SILENT_MS) }))
    throw new Error(
      'a process of this service is connected to the database. Stop all of them first. One that was killed counts for three more minutes',
    );
  const scratch = after.use(await mkdtempDisposable(join(dataDirectory, '.restore-')));
  const lines = await checkBackup(restoring, scratch.path);
  const previous = join(dataDirectory, `before-restore-${backupName(now)}`);
  const checked = sqliteFileIn(scratch.path);
  await (databaseUrl === null
    ? intoDirectory(checked, dataDirectory, previous)
    : intoPostgres(checked, restoring, databaseUrl, previous));
  return existsSync(previous) ? [...lines, `previous database: ${previous}`] : lines;
};

/** The previous file is not opened, because it may be what is damaged. Its log must not be applied to the new one. */
const intoDirectory = async (checked: string, dataDirectory: string, previous: string): Promise<void> => {
  const live = sqliteFileIn(dataDirectory);
  await flush(checked);
  for (const suffix of ['', '-wal', '-shm'])
    if (existsSync(live + suffix)) await rename(live + suffix, previous + suffix);
  await rename(checked, live);
  await flush(dataDirectory);
};

const intoPostgres = async (checked: string, place: DatabasePlace, url: string, previous: string): Promise<void> => {
  await (await openDatabase({ url, dataDirectory: '', entities: [], migrations: MIGRATIONS })).close();
  await writeBackup(place, previous);
  await copyToPostgres(checked, url);
};

/** The service could not write files that root has created. */
const giveToOwner = async ({ dataDirectory, kekFile }: DatabasePlace): Promise<void> => {
  if (process.getuid?.() !== 0) return;
  const { uid, gid } = await stat(dataDirectory);
  const isKey = (path: string): boolean => resolve(path) === resolve(kekFile);
  const paths = (await readdir(dataDirectory)).map((name) => join(dataDirectory, name));
  for (const path of paths) if (/\.sqlite(-wal|-shm)?$/.test(path) || isKey(path)) await lchown(path, uid, gid);
};
