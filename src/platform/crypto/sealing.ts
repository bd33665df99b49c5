import { createCipheriv, createDecipheriv, createHmac, createSecretKey, type KeyObject } from 'node:crypto';
import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import { randomNonce } from './random.ts';
import { Secret } from './secret.ts';

/** The key-encryption key. It seals the secrets in the database, and is itself never stored there. */
export interface Kek {
  /** Identifies the key without revealing anything about it: the first 16 hexadecimal digits of an HMAC. */
  readonly id: string;
  /** A KeyObject does not reveal the key when it is logged or serialised. */
  readonly key: KeyObject;
}

const BASE64_OF_32_BYTES = /^[A-Za-z0-9+/]{43}=$/;

/**
 * Loads a key-encryption key.
 * @param base64 32 bytes in base64, blanks and newlines around it allowed
 * @returns the key; or `invalid_kek`, which does not repeat what was given
 */
export const loadKek = (base64: Secret): Result<Kek> => {
  const text = base64.reveal().trim();
  const bytes = Buffer.from(text, 'base64');
  // Comparing the round trip rejects stray bits in the last digit, so that each key has exactly one text.
  if (!BASE64_OF_32_BYTES.test(text) || bytes.toString('base64') !== text)
    return fail(error('invalid_kek', 'kek', { reason: 'length' }));
  const key = createSecretKey(bytes);
  const id = createHmac('sha256', key).update('umpire kek id').digest('hex').slice(0, 16);
  bytes.fill(0);
  return succeed({ id, key });
};

/** After re-keying, the old key is removed, so a keyring stays small. */
const MAX_KEYS = 8;

/**
 * Loads the keys of a keyring, in their order.
 * @param lines one key a line, as `loadKek` takes it; empty lines do not count
 * @returns 1 to 8 keys; or `invalid_kek`
 */
export const loadKeks = (lines: Secret): Result<readonly [Kek, ...Kek[]]> => {
  const loaded = lines
    .reveal()
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => loadKek(new Secret(line)));
  const unusable = loaded.find((each) => !each.ok);
  if (unusable) return unusable;
  const keks = loaded.filter((each) => each.ok).map(({ value }) => value);
  const [first, ...more] = keks;
  if (first === undefined || keks.length > MAX_KEYS)
    return fail(error('invalid_kek', 'kek', { reason: 'count', max: MAX_KEYS }));
  return succeed([first, ...more]);
};

/** One key to seal secrets, and older ones that still open them. */
export class Keyring {
  readonly #current: Kek;
  readonly #byId: ReadonlyMap<string, Kek>;

  constructor(current: Kek, older: readonly Kek[] = []) {
    this.#current = current;
    this.#byId = new Map([current, ...older].map((kek) => [kek.id, kek]));
  }

  /** The key that seals. */
  get current(): Kek {
    return this.#current;
  }

  /** All keys that open secrets; the first one also seals. */
  get all(): readonly Kek[] {
    return [...this.#byId.values()];
  }

  find(id: string): Kek | null {
    return this.all.find((kek) => kek.id === id) ?? null;
  }

  /** Whether the key is missing from the file and so will be gone after a restart. */
  isForgotten(id: string): boolean {
    return this.find(id) === null;
  }

  /** Reads the keys again if they come from a file. */
  refresh(): Result<null> {
    return succeed(null);
  }
}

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
