import { createPublicKey, verify } from 'node:crypto';
import type { AuthContext } from 'ssh2';
import { fingerprintOf } from '../crypto/ssh-keys.ts';

/** An Ed25519 key is this prefix and 32 bytes (RFC 8709, 4). No other kind is accepted, so no key from outside is parsed. */
const ED25519_PREFIX = Buffer.from('\0\0\0\x0bssh-ed25519\0\0\0\x20', 'latin1');
const ED25519_BYTES = 32;

export interface Claim {
  readonly user: string;
  readonly fingerprint: string;
  /** Clients first ask whether a key would be accepted, without a signature. Such a claim proves nothing. */
  readonly isProven: boolean;
}

/** Who the client says it is. ssh2 leaves the check of the signature to us. @returns null for another method, or a wrong signature */
export const claimOf = (context: AuthContext): Claim | null => {
  if (context.method !== 'publickey' || context.key.algo !== 'ssh-ed25519') return null;
  const { username: user, signature, blob } = context;
  const key = context.key.data as Buffer | undefined;
  if (!key?.subarray(0, -ED25519_BYTES).equals(ED25519_PREFIX)) return null;
  const fingerprint = fingerprintOf(key);
  if (!signature || !blob) return { user, fingerprint, isProven: false };
  const x = key.subarray(-ED25519_BYTES).toString('base64url');
  const publicKey = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x } });
  return verify(null, blob, publicKey, signature) ? { user, fingerprint, isProven: true } : null;
};
