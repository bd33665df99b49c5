import { readdir } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { openTunnelKey } from '../inventory/tunnels/tunnel-keys.ts';
import type { TunnelKey } from '../inventory/tunnels/tunnel.entity.ts';
import type { Config } from '../platform/config/config.ts';
import { readKekFile } from '../platform/config/kek-file.ts';
import { Keyring } from '../platform/crypto/sealing.ts';
import { snapshotOf, snapshotOfFile, type Snapshot } from '../platform/database/snapshot.ts';
import { openFile } from '../platform/database/sqlite-file.ts';
import type { DatabasePlace } from './make-backup.ts';
import { readBackupName } from './stored-backups.ts';

/** The backup that is being restored, and where later states of its database may be. */
export type RestoreContext = DatabasePlace & Partial<Pick<Config, 'backups'>> & { readonly file: string };

type KeyRow = Pick<TunnelKey, 'name' | 'sealedPrivateKey'> & { formerKeys: string | null; replacedAt: number | null };
type TunnelRow = { id: string; trustedKeys: string | null };

interface Source {
  readonly name: string;
  readonly keys: readonly KeyRow[];
  readonly tunnels: readonly TunnelRow[];
}

const KEYS = `SELECT name, sealed_private_key AS "sealedPrivateKey", former_keys AS "formerKeys", replaced_at AS "replacedAt"
  FROM tunnel_keys`;
const TUNNELS = 'SELECT id, trusted_keys AS "trustedKeys" FROM tunnels';
const INSERT_KEY = `INSERT INTO tunnel_keys (name, sealed_private_key, former_keys, replaced_at)
  VALUES (:name, :sealedPrivateKey, :formerKeys, :replacedAt)`;
const UPDATE_TUNNEL = 'UPDATE tunnels SET trusted_keys = :trustedKeys, key_failure = NULL WHERE id = :id';

/**
 * A backup from before a replacement has keys that no node trusts, and that may have been stolen. So it gets their newest successors from
 * the previous database or another backup.
 * @param copy the backup as a database of this version
 * @returns what was done, in sentences
 */
export const takeOverTunnelKeys = async (copy: string, around: RestoreContext): Promise<string[]> => {
  const own = firstKeyOf(await read(copy, () => snapshotOfFile(copy)));
  const file = readKekFile(around.kekFile);
  if (!own || !file) return [];
  const keyring = new Keyring(file.kek, file.older);
  const { fingerprint } = openTunnelKey(own, keyring);
  const [newest] = (await sourcesIn(around))
    .filter((source) => formerKeysOf(source).includes(fingerprint))
    .toSorted((one, other) => formerKeysOf(other).length - formerKeysOf(one).length);
  if (!newest) return [];
  if (!opens(newest, keyring))
    return [
      `WARNING: the keys of the tunnel server were replaced after this backup, and ${around.kekFile} does not open the new ones in ${newest.name}. Nodes cannot open their tunnels. Add the lines of the newer key file to it, and restore again.`,
    ];
  store(copy, newest);
  return [`keys of the tunnel server: replaced after this backup, so they are taken from ${newest.name}`];
};

const firstKeyOf = ({ keys }: Source): KeyRow | undefined => keys.find(({ name }) => name === 'first');

const formerKeysOf = (source: Source): string[] => JSON.parse(firstKeyOf(source)?.formerKeys ?? '[]') as string[];

const opens = ({ keys }: Source, keyring: Keyring): boolean => {
  try {
    return keys.every((key) => openTunnelKey(key, keyring));
  } catch {
    return false;
  }
};

/** Newest first. */
const sourcesIn = async ({ file, backups, ...place }: RestoreContext): Promise<Source[]> => {
  const sources = [await read('the previous database', () => snapshotOf(place))];
  for (const directory of new Set([resolve(backups?.directory ?? dirname(file)), resolve(dirname(file))])) {
    const names = (await readdir(directory).catch(() => [])).filter(readBackupName).toSorted().toReversed();
    for (const path of names.map((name) => join(directory, name)))
      sources.push(await read(path, () => snapshotOfFile(path)));
  }
  return sources;
};

/** A database that is missing, damaged or of an earlier version has no keys to give. */
const read = async (name: string, open: () => Snapshot | Promise<Snapshot>): Promise<Source> => {
  try {
    await using snapshot = await open();
    const keys = await Array.fromAsync(snapshot.rows<KeyRow>(KEYS));
    return { name, keys, tunnels: await Array.fromAsync(snapshot.rows<TunnelRow>(TUNNELS)) };
  } catch {
    return { name, keys: [], tunnels: [] };
  }
};

const store = (copy: string, { keys, tunnels }: Source): void => {
  using database = openFile(copy);
  database.transaction(() => {
    database.exec('DELETE FROM tunnel_keys');
    for (const key of keys) database.prepare(INSERT_KEY).run(key);
    for (const tunnel of tunnels) database.prepare(UPDATE_TUNNEL).run(tunnel);
  })();
};
