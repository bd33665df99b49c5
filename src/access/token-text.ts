import { randomTokenSecret, randomUUIDv7 } from '../platform/crypto/random.ts';
import { Secret } from '../platform/crypto/secret.ts';
import { hashToken } from '../platform/crypto/token-hash.ts';

/** A new token. Its text is shown once, only the hash is stored. */
export interface MintedToken {
  readonly id: string;
  /** `ump_<id>_<256 random bits in hexadecimal>`. The prefix lets secret scanners recognise it. */
  readonly text: Secret;
  readonly hash: string;
}

/** The id that a token claims to have. @returns null for any other text */
export const idInToken = (text: string): string | null => /^ump_([0-9a-f-]{36})_[0-9a-f]{64}$/.exec(text)?.[1] ?? null;

/** @param id of an existing token that gets a new secret */
export const mintToken = (id: string = randomUUIDv7()): MintedToken => {
  const text = new Secret(`ump_${id}_${randomTokenSecret().reveal()}`);
  return { id, text, hash: hashToken(text.reveal()) };
};
