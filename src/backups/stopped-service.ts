import { readdir } from 'node:fs/promises';
import { existsSync, mkdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { SILENT_MS } from '../access/sealing/shared-keys.ts';
import { plus, type Instant } from '../kernel/time.ts';
import { lockDirectory } from '../platform/database/directory-lock.ts';
import { isInUse } from '../platform/database/postgres-copies.ts';
import { giveToService } from '../platform/files/give-to-service.ts';
import type { DatabasePlace } from './make-backup.ts';

/**
 * Lets a command change the database and the data directory of a service, until the result is disposed of.
 * @throws if the service is running
 */
export const requireStopped = async (place: DatabasePlace, now: Instant): Promise<AsyncDisposableStack> => {
  const { dataDirectory, databaseUrl } = place;
  if (databaseUrl !== null && (await isInUse(databaseUrl, { from: plus(now, -SILENT_MS), to: plus(now, SILENT_MS) })))
    throw new Error(
      'an Umpire process is connected to the database. Stop all of them first. One that was killed counts for three more minutes',
    );
  if (!existsSync(dataDirectory)) await createDataDirectory(place);
  await using after = new AsyncDisposableStack();
  after.defer(() => giveFilesToService(place));
  if (databaseUrl === null) after.adopt(lockDirectory(dataDirectory), (lock) => lock.release());
  return after.move();
};

const createDataDirectory = async ({ dataDirectory, kekFile }: DatabasePlace): Promise<void> => {
  mkdirSync(dirname(dataDirectory), { recursive: true });
  mkdirSync(dataDirectory, { mode: 0o700 });
  if (existsSync(kekFile)) await giveToService(dataDirectory, kekFile);
};

const giveFilesToService = async ({ dataDirectory, kekFile }: DatabasePlace): Promise<void> => {
  const isKey = (path: string): boolean => resolve(path) === resolve(kekFile);
  const paths = (await readdir(dataDirectory)).map((name) => join(dataDirectory, name));
  for (const path of paths)
    if (/\.sqlite(-wal|-shm)?$/.test(path) || isKey(path)) await giveToService(path, dataDirectory);
};
