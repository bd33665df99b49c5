import { sha256, sha256Base64 } from '../platform/crypto/digest.ts';
import { Keyring, loadKek } from '../platform/crypto/sealing.ts';
import { Secret } from '../platform/crypto/secret.ts';
import type { KeyedRequest } from './idempotency.store.ts';

/*
 * A request may contain a password, and its answer a token or the lines of an invitation. So the Idempotency-Key is not stored, and
 * without it, not even the key file reveals anything about either.
 */

/** A request as the client has sent it. */
export interface SentRequest {
  readonly tokenId: string;
  readonly key: Secret;
  /** Its method, path and body. */
  readonly text: string;
}

export const storedKeyOf = (key: string): string => sha256(JSON.stringify(['key', key]));

export const storedFormOf = ({ tokenId, key, text }: SentRequest): KeyedRequest => ({
  tokenId,
  key: storedKeyOf(key.reveal()),
  requestHash: sha256(JSON.stringify(['request', key.reveal(), text])),
});

/** Seals and opens the answer to this request. */
export const keyringOf = ({ key }: SentRequest): Keyring => {
  const kek = loadKek(new Secret(sha256Base64(JSON.stringify(['answer', key.reveal()]))));
  if (!kek.ok) throw new Error('a digest is not a key');
  return new Keyring(kek.value);
};
