import { error } from '../../kernel/finding.ts';
import { invalid } from '../../kernel/refusal.ts';
import { Secret } from '../../platform/crypto/secret.ts';
import { readSshKey, type SshKeyPair } from '../../platform/crypto/ssh-keys.ts';
import type { CredentialChange } from './hosts.schema.ts';

/**
 * @returns the key, if one was given
 * @throws a problem: 400 for a key that cannot be used, or a customer's credential that would be shared
 */
export const checkCredential = (
  customerId: string | null,
  { isShared, privateKey }: Pick<CredentialChange, 'isShared' | 'privateKey'>,
): SshKeyPair | null => {
  if (isShared && customerId !== null)
    throw invalid(error('invalid_field', 'isShared', { detail: 'a customer’s credential cannot be shared' }));
  if (privateKey === undefined) return null;
  const read = readSshKey(new Secret(privateKey), 'privateKey');
  if (read.ok) return read.value;
  throw invalid('invalid_ssh_key', { cause: read.findings[0]?.message }).withFindings(read.findings);
};
