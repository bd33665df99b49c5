import type { ParsedKey } from 'ssh2';
import type { Secret } from '../crypto/secret.ts';
import { parseSshKey } from '../crypto/ssh-keys.ts';

/** The private key as the driver wants it, or nothing when the text is none. */
export const parsedPrivateKey = (privateKey: Secret): ParsedKey | undefined => {
  const key = parseSshKey(privateKey.reveal().trim());
  return key instanceof Error || !key.isPrivateKey() ? undefined : key;
};
