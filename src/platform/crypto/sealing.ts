import { createCipheriv, createDecipheriv } from 'node:crypto';
import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import type { Kek, Keyring } from './kek.ts';
import { randomNonce } from './random.ts';
import { Secret } from './secret.ts';

/** Where a sealed text is stored. It cannot be opened in another row, column or table. */
export interface SealedField {
  readonly table: string;
  readonly column: string;
  readonly id: string;
}

const VERSION = 'v1';
const CIPHER = 'aes-256-gcm';
/** NIST SP 800-38D: the full 128 bits, because a shorter tag is easier to forge. */
const TAG_BYTES = 16;
const ENVELOPE = /^v1:(?<keyId>[0-9a-f]{16}):(?<nonce>[A-Za-z0-9_-]{16}):(?<sealed>[A-Za-z0-9_-]{22,})$/;

/**
 * Seals a secret for one place in the database.
 * @returns `v1:<key id>:<nonce>:<ciphertext and tag>`, the last two in base64url without padding
 */
export const seal = (secret: Secret, place: SealedField, { current }: Keyring): string => {
  const nonce = randomNonce();
  const cipher = createCipheriv(CIPHER, current.key, nonce, { authTagLength: TAG_BYTES });
  cipher.setAAD(boundTo(place, current));
  const sealed = Buffer.concat([cipher.update(secret.reveal(), 'utf8'), cipher.final(), cipher.getAuthTag()]);
  return [VERSION, current.id, Buffer.from(nonce).toString('base64url'), sealed.toString('base64url')].join(':');
};

/**
 * Opens a sealed text.
 * @param place where it was found
 * @returns the secret; `seal_unreadable` if it is not a sealed text, `seal_key_unknown` if the keyring lacks its key, or `seal_broken` if it
 *   was changed or belongs elsewhere
 */
export const unseal = (sealed: string, place: SealedField, keyring: Keyring): Result<Secret> => {
  const parts = ENVELOPE.exec(sealed)?.groups;
  if (parts === undefined) return refuse('seal_unreadable', place);
  const kek = keyring.find(parts['keyId'] ?? '');
  if (kek === null) return refuse('seal_key_unknown', place);
  const bytes = Buffer.from(parts['sealed'] ?? '', 'base64url');
  const nonce = Buffer.from(parts['nonce'] ?? '', 'base64url');
  // Several base64url texts decode to the same bytes. Only the one that `seal` writes is accepted.
  if (bytes.toString('base64url') !== parts['sealed']) return refuse('seal_unreadable', place);
  try {
    return succeed(new Secret(decrypt(bytes, nonce, place, kek)));
  } catch {
    return refuse('seal_broken', place);
  }
};

/** Seals a text again with the current key, unless it already uses that key. Fails like `unseal`. */
export const reseal = (sealed: string, place: SealedField, keyring: Keyring): Result<string> => {
  const opened = unseal(sealed, place, keyring);
  if (!opened.ok) return opened;
  return succeed(sealed.startsWith(`${VERSION}:${keyring.current.id}:`) ? sealed : seal(opened.value, place, keyring));
};

const decrypt = (bytes: Buffer, nonce: Buffer, place: SealedField, kek: Kek): string => {
  const decipher = createDecipheriv(CIPHER, kek.key, nonce, { authTagLength: TAG_BYTES });
  decipher.setAAD(boundTo(place, kek));
  decipher.setAuthTag(bytes.subarray(-TAG_BYTES));
  return Buffer.concat([decipher.update(bytes.subarray(0, -TAG_BYTES)), decipher.final()]).toString('utf8');
};

/** JSON, so that two places never produce the same bytes, whatever their names contain. */
const boundTo = ({ table, column, id }: SealedField, kek: Kek): Buffer =>
  Buffer.from(JSON.stringify([VERSION, kek.id, table, column, id]), 'utf8');

const refuse = (code: 'seal_unreadable' | 'seal_key_unknown' | 'seal_broken', { table, column, id }: SealedField) =>
  fail(error(code, `${table}.${column}`, { id }));
