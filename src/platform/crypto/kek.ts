import { createHmac, createSecretKey, type KeyObject } from 'node:crypto';
import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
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
  const keks: Kek[] = [];
  for (const each of loaded) {
    if (!each.ok) return each;
    keks.push(each.value);
  }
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
