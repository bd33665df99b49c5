import type { HostKeyFingerprint } from '../../kernel/names.ts';
import { fingerprintOf, keyTypeOf } from '../crypto/ssh-keys.ts';

/** The key that a host offers, as `ssh-keygen -lf` would name it. */
export interface OfferedHostKey {
  readonly fingerprint: HostKeyFingerprint;
  /** As in the key itself: `ssh-ed25519`, `ecdsa-sha2-nistp256`, `ssh-rsa`, … */
  readonly keyType: string;
  /** As in `known_hosts`. */
  readonly base64?: string;
}

/** Reads a host's public key blob (RFC 4253, 6.6: a string with the type's name comes first). */
export const offeredHostKey = (blob: Buffer): OfferedHostKey => ({
  fingerprint: fingerprintOf(blob) as HostKeyFingerprint,
  keyType: keyTypeOf(blob),
  base64: blob.toString('base64'),
});
