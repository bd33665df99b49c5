import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import type { SignedPermit } from '../../../src/kernel/permit.ts';
import { Keyring, loadKek, unseal } from '../../../src/platform/crypto/sealing.ts';
import { Secret } from '../../../src/platform/crypto/secret.ts';
import { sqliteFileIn } from '../../../src/platform/database/sqlite-file.ts';
import { valid } from '../../unit/platform/ssh/sshd.ts';

/** What somebody has who has taken the database and the key file. */
export interface Loot {
  readonly installation: string;
  /** Every SSH key, with the name of its table. */
  readonly keys: readonly { readonly table: string; readonly privateKey: string }[];
  readonly permits: readonly SignedPermit[];
}

type Row = Record<string, string | null>;

const SSH_KEYS = [
  ['ssh_credentials', 'sealed_private_key', 'id'],
  ['ssh_credentials', 'sealed_other_key', 'id'],
  ['tunnel_keys', 'sealed_private_key', 'name'],
] as const;

export const takeLoot = (dataDirectory: string): Loot => {
  const keyring = new Keyring(valid(loadKek(new Secret(readFileSync(join(dataDirectory, 'kek'), 'utf8')))));
  const database = new Sqlite(sqliteFileIn(dataDirectory), { readonly: true });
  const rowsOf = (table: string): Row[] => database.prepare(`SELECT * FROM "${table}" ORDER BY rowid`).all() as Row[];
  const keys = SSH_KEYS.flatMap(([table, column, idColumn]) =>
    rowsOf(table).flatMap(({ [column]: sealed, [idColumn]: id }) =>
      sealed && id ? [{ table, privateKey: valid(unseal(sealed, { table, column, id }, keyring)).reveal() }] : [],
    ),
  );
  const permits = rowsOf('permits').map((row) => ({ text: row['text'] ?? '', signature: row['signature'] ?? '' }));
  const installation = rowsOf('installation')[0]?.['id'] ?? '';
  database.close();
  return { installation, keys, permits };
};
