import { verifyEd25519 } from '../crypto/ed25519.ts';
import { sshString } from '../crypto/openssh-form.ts';
import { fingerprintOf } from '../crypto/ssh-keys.ts';
import type { LoginRequest } from './listener/messages.ts';

/** An Ed25519 key is this prefix and 32 bytes (RFC 8709, 4). No other kind is accepted, so no key from outside is parsed. */
const ED25519_PREFIX = Buffer.from('\0\0\0\x0bssh-ed25519\0\0\0\x20', 'latin1');
const ED25519_BYTES = 32;
const USERAUTH_REQUEST = 50;

/**
 * What a client signs to log in (RFC 4252, 7). It is put together here and not taken from the listener, because a node's sshd signs other
 * bytes with the same key for anybody.
 */
export const loginRequest = (sessionId: Buffer, user: string, key: Buffer): Buffer =>
  Buffer.concat([
    sshString(sessionId),
    Buffer.of(USERAUTH_REQUEST),
    ...[user, 'ssh-connection', 'publickey'].map(sshString),
    Buffer.of(1),
    ...['ssh-ed25519', key].map(sshString),
  ]);

/** @returns the fingerprint of the key that has signed for this user; null if the signature is wrong */
export const provenKeyOf = (login: LoginRequest): string | null => {
  const key = Buffer.from(login.key, 'base64');
  if (!key.subarray(0, -ED25519_BYTES).equals(ED25519_PREFIX)) return null;
  const request = loginRequest(Buffer.from(login.sessionId, 'base64'), login.user, key);
  const isProven = verifyEd25519(key.subarray(-ED25519_BYTES), request, Buffer.from(login.signature, 'base64'));
  return isProven ? fingerprintOf(key) : null;
};
