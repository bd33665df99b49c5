import { readdir, stat, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { existsSync, mkdtempDisposableSync } from 'node:fs';
import { iso, parseInstant, type Instant } from '../kernel/time.ts';
import type { PlainRow } from '../platform/database/rows.ts';
import { snapshotOfFile, type Snapshot } from '../platform/database/snapshot.ts';
import type { Contents, FoundBackup } from './rules/ownership.ts';
import type { StoredBackup } from './rules/schedule.ts';
import { lockDirectory } from '../platform/database/directory-lock.ts';

export const backupName = (at: Instant, isExtra = false): string =>
  `umpire-${iso(at).replaceAll(/:|\.\d+/g, '')}${isExtra ? '-extra' : ''}.sqlite`;

/** @returns null for the name of any other file */
export const readBackupName = (name: string): StoredBackup | null => {
  const [, day, hour, minute, second, extra] =
    /^umpire-([\d-]{10})T(\d\d)(\d\d)(\d\d)Z(-extra)?\.sqlite$/.exec(name) ?? [];
  const at = day === undefined ? null : parseInstant(`${day}T${hour}:${minute}:${second}Z`);
  return at === null ? null : { name, at, isExtra: extra !== undefined };
};

/** Every release has these tables. */
const CONTENTS = `SELECT (SELECT id FROM installation) AS installation, (SELECT COUNT(*) FROM clusters) AS clusters,
  (SELECT COALESCE(MAX(at), 0) FROM audit_events) AS "lastEventAt"`;

const firstRow = async <Row extends PlainRow>(snapshot: Snapshot, sql: string): Promise<Row> => {
  for await (const row of snapshot.rows<Row>(sql)) return row;
  throw new Error('the query has returned no row');
};

export const contentsOf = (snapshot: Snapshot): Promise<Contents> => firstRow<Contents>(snapshot, CONTENTS);

/** What the last listing of each directory has read. A file is opened again only when it has changed. */
const listings = new Map<string, ReadonlyMap<string, FoundBackup>>();

/** The backups in a directory, of any installation. @param prefix what their names have before that of a regular backup */
export const backupsIn = async (directory: string, prefix = ''): Promise<FoundBackup[]> => {
  const key = join(directory, prefix);
  const listing = new Map<string, FoundBackup>();
  for (const name of await readdir(directory).catch(() => [])) {
    const path = join(directory, name);
    const named = name.startsWith(prefix) && readBackupName(name.slice(prefix.length));
    const file = named && (await stat(path).catch(() => null));
    if (!named || !file) continue;
    const stamp = `${name} ${file.size} ${file.mtimeMs}`;
    const known = listings.get(key)?.get(stamp);
    listing.set(stamp, known?.contents ? known : { ...named, name, path, ...(await read(path)) });
  }
  listings.set(key, listing);
  return [...listing.values()];
};

const read = async (path: string): Promise<Pick<FoundBackup, 'contents' | 'serial'>> => {
  try {
    await using snapshot = snapshotOfFile(path);
    const { user_version: serial } = await firstRow<{ user_version: number }>(snapshot, 'PRAGMA user_version');
    return { serial, contents: await contentsOf(snapshot) };
  } catch {
    return { contents: null };
  }
};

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
