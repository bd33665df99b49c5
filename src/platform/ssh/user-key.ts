import type { ParsedKey } from 'ssh2';
import type { Secret } from '../crypto/secret.ts';
import { parseSshKey } from '../crypto/ssh-keys.ts';

/** The private key in the driver's format, or undefined if it is invalid. */
export const parsedPrivateKey = (privateKey: Secret): ParsedKey | undefined => {
  const key = parseSshKey(privateKey.reveal().trim());
  return key instanceof Error || !key.isPrivateKey() ? undefined : key;
};
