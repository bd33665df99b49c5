import { existsSync } from 'node:fs';
import { mkdtempDisposable, rename } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MIGRATIONS } from '../../migrations/migrations.ts';
import { plus, SECOND_MS, type Instant } from '../kernel/time.ts';
import { openDatabase } from '../platform/database/open-database.ts';
import { copyToPostgres } from '../platform/database/postgres-copies.ts';
import { checkBackup, type BackupToCheck } from './check-backup.ts';
import { createDraftFolder, removeDeadDrafts, backupName } from './stored-backups.ts';
import { flush, writeBackup, type DatabasePlace } from './make-backup.ts';
import { takeOverTunnelKeys, type RestoreContext } from './newer-tunnel-keys.ts';
import { noteLaterAccess, type Previous } from './read-later-access.ts';
import { sqliteFileIn } from '../platform/database/sqlite-file.ts';
import { requireStopped } from './stopped-service.ts';

type Restoring = BackupToCheck & RestoreContext & Previous;

/** Does everything that a restore does, in a temporary directory. It touches neither the service nor a host. */
export const drill = async (backup: BackupToCheck): Promise<string[]> => {
  await using scratch = await mkdtempDisposable(join(tmpdir(), 'umpire-drill-'));
  return await checkBackup(backup, scratch.path);
};

/** Replaces the database of a stopped service, once the backup has passed its checks. The previous one is kept in the data directory. */
export const restoreBackup = async (restoring: Restoring, now: Instant): Promise<string[]> => {
  const { dataDirectory, databaseUrl } = restoring;
  await using after = await requireStopped(restoring, now);
  await removeDeadDrafts(dataDirectory);
  const scratch = after.use(createDraftFolder(dataDirectory));
  const lines = await checkBackup(restoring, scratch.path);
  const previous = freeName(dataDirectory, now);
  const checked = sqliteFileIn(scratch.path);
  if (!restoring.isKeyLost) lines.push(...(await takeOverTunnelKeys(checked, restoring)));
  lines.push(await noteLaterAccess(checked, restoring));
  await (databaseUrl === null
    ? intoDirectory(checked, dataDirectory, previous)
    : intoPostgres(checked, restoring, databaseUrl, previous));
  return existsSync(previous) ? [...lines, `previous database: ${previous}`] : lines;
};

/** A second restore must not replace the database that the first has kept. */
const freeName = (dataDirectory: string, at: Instant): string => {
  const path = join(dataDirectory, `before-restore-${backupName(at)}`);
  return existsSync(path) ? freeName(dataDirectory, plus(at, SECOND_MS)) : path;
};

/** The previous file is only renamed, because it may be what is damaged. Its log must not be applied to the new one. */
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
