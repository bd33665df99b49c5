import { FileKeyring, KekFileUnusable, makeKekFile, readKekFile } from './platform/config/kek-file.ts';
import type { Keyring } from './platform/crypto/sealing.ts';
import type { Database } from './platform/database/database.ts';
import { SealedStore } from './access/sealing/sealed.store.ts';

const IF_LOST = 'If no copy exists, see "umpire lost-key --help"';

export interface SealingKey {
  readonly keyring: Keyring;
  /** For the operator. */
  readonly warning: string | null;
}

/**
 * The key-encryption keys of this database. A new key is created only if the database has no sealed secrets yet: it could not open them, and
 * nobody would notice before the first job fails.
 * @throws KekFileUnusable
 */
export const sealingKey = async (kekFile: string, database: Database): Promise<SealingKey> => {
  const sealedBy = [...(await new SealedStore().byKey(database.read)).keys()];
  const found = readKekFile(kekFile);
  if (!found && sealedBy.length > 0) {
    throw new KekFileUnusable(
      `${kekFile} is missing, but the database has secrets that only this key can open. ${IF_LOST}`,
    );
  }
  const file = found ?? makeKekFile(kekFile);
  const keyring = new FileKeyring(kekFile, file);
  const missing = sealedBy.filter((id) => keyring.find(id) === null);
  if (missing.length === 0) return { keyring, warning: file.warning };
  throw new KekFileUnusable(
    `${kekFile} lacks the key that the secrets in the database were sealed with. Add key ${missing.join(', ')} to it. ${IF_LOST}`,
  );
};
