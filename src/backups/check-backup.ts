import { chmod, copyFile, open } from 'node:fs/promises';
import { MIGRATIONS } from '../../migrations/migrations.ts';
import { SealedStore } from '../access/sealing/sealed.store.ts';
import { CheckpointsStore } from '../audit/checkpoints.store.ts';
import { verifierOf } from '../audit/log-key.ts';
import { verifyDatabase } from '../audit/verify-database.ts';
import { instant, iso } from '../kernel/time.ts';
import { readKekFile } from '../platform/config/kek-file.ts';
import { sha256Base64, sha256Bytes } from '../platform/crypto/digest.ts';
import { verifyEd25519 } from '../platform/crypto/ed25519.ts';
import { Keyring, unseal } from '../platform/crypto/sealing.ts';
import type { Session } from '../platform/database/database.ts';
import { openDatabase, type DatabaseOptions } from '../platform/database/open-database.ts';
import { plainRows } from '../platform/database/rows.ts';
import { snapshotOfFile } from '../platform/database/snapshot.ts';
import { migrationsIn, sqliteFileIn } from '../platform/database/sqlite-file.ts';
import { markAsBackup } from './make-backup.ts';

export interface BackupToCheck {
  readonly file: string;
  readonly kekFile: string;
  /** The secrets are then not checked. */
  readonly isKeyLost?: boolean;
  readonly entities: DatabaseOptions['entities'];
}

/** What people may take for a backup, by the first bytes of the file. */
const OTHER_FORMATS = [
  ['PGDMP', 'is a dump of pg_dump. Restore it with pg_restore'],
  ['\x1f\x8b', 'is compressed with gzip. Unpack it first'],
  ['\x28\xb5\x2f\xfd', 'is compressed with zstd. Unpack it first'],
  ['PK', 'is a zip archive. Unpack it first'],
] as const;

const IF_LOST = 'If no copy of the key exists, add --without-key.';

const CONTENTS = `SELECT (SELECT COUNT(*) FROM customers) AS customers, (SELECT COUNT(*) FROM arbiters) AS arbiters,
  (SELECT COUNT(*) FROM clusters) AS clusters, (SELECT MAX(at) FROM audit_events) AS last`;

/**
 * Turns a backup into a database of this version in an empty directory, and checks everything that can be checked without a host.
 * @returns what it contains, in sentences
 * @throws an error that says what is wrong with it
 */
export const checkBackup = async (
  { file, kekFile, isKeyLost, entities }: BackupToCheck,
  dataDirectory: string,
): Promise<string[]> => {
  await requireSqlite(file);
  const copy = sqliteFileIn(dataDirectory);
  await copyFile(file, copy);
  await chmod(copy, 0o600);
  requireKnownVersion(file, copy);
  const database = await openDatabase({ url: null, dataDirectory, entities, migrations: MIGRATIONS });
  const lines: string[] = [];
  try {
    const [{ customers, arbiters, clusters, last } = {}] = await plainRows(database.read, CONTENTS, []);
    lines.push(`customers: ${customers}, arbiters: ${arbiters}, clusters: ${clusters}`);
    lines.push(`last event: ${last ? iso(instant(Number(last))) : 'none'}`);
    lines.push(isKeyLost ? 'secrets: not checked' : await openSecrets(database.read, kekFile));
    lines.push(await verifyLog(database.read, copy));
    if (Number(arbiters) + Number(clusters) === 0) lines.push(IS_EMPTY);
  } finally {
    await database.close();
  }
  markAsBackup(copy);
  return lines;
};

const requireSqlite = async (path: string): Promise<void> => {
  await using file = await open(path, 'r');
  if (!(await file.stat()).isFile()) throw new Error(`${path} is not a file. Name one of the backups`);
  const begin = (await file.read(Buffer.alloc(16), 0, 16, 0)).buffer.toString('latin1');
  if (begin === 'SQLite format 3\0') return;
  throw new Error(
    `${path} ${OTHER_FORMATS.find(([magic]) => begin.startsWith(magic))?.[1] ?? 'is not a backup of Umpire'}`,
  );
};

const requireKnownVersion = (file: string, copy: string): void => {
  let applied: string[];
  try {
    applied = migrationsIn(copy);
  } catch (cause) {
    throw new Error(`${file} is damaged, or is not a backup of Umpire (${(cause as Error).message})`, { cause });
  }
  if (applied.some((name) => !MIGRATIONS.some((migration) => migration.name === name)))
    throw new Error(`${file} was made by a newer version of Umpire`);
};

const openSecrets = async (session: Session, kekFile: string): Promise<string> => {
  const keys = readKekFile(kekFile);
  if (!keys)
    throw new Error(`the key file ${kekFile} is missing. Put it there, or name it in UMPIRE_KEK_FILE. ${IF_LOST}`);
  const keyring = new Keyring(keys.kek, keys.older);
  const store = new SealedStore();
  let opened = 0;
  for (const column of store.columns(session)) {
    for (const { sealed, place } of await store.notSealedWith(session, column, 'none', { skipped: 0, limit: 1e9 })) {
      const { ok, findings } = unseal(sealed, place, keyring);
      if (!ok)
        throw new Error(`${kekFile} does not open the secrets of this backup. ${findings[0]?.message} ${IF_LOST}`);
      opened += 1;
    }
  }
  return `secrets: all ${opened} open with ${kekFile}`;
};

/** A damaged log is reported, but must not keep the service from coming back. */
const verifyLog = async (session: Session, file: string): Promise<string> => {
  const key = await new CheckpointsStore().findKey(session);
  if (!key) return 'audit log: not signed yet';
  await using snapshot = snapshotOfFile(file);
  const options = { sha256: sha256Bytes, sha256Base64, verify: verifyEd25519, key: verifierOf(key), known: [] };
  const verdict = await verifyDatabase(snapshot, options);
  return verdict.ok
    ? `audit log: ${verdict.size} entries, intact`
    : `${LOG_DAMAGED} at entry ${verdict.bad.from}: ${verdict.bad.why}`;
};

export const IS_EMPTY = 'WARNING: this backup has no arbiter and no cluster. If Umpire had any, use another backup.';

export const LOG_DAMAGED = 'audit log: DAMAGED';
