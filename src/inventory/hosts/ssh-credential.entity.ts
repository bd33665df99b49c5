import type { Finding } from '../../kernel/finding.ts';
import type { Instant } from '../../kernel/time.ts';
import { count, flag, id, instant, json, table, text, word, type Row } from '../../platform/database/table.ts';

/**
 * `installing`: the other key is the new one, and is being added to the hosts. `removing`: the new key is in use, and the old one is being
 * removed. `withdrawing`: the rotation was cancelled, and the new key is being removed again.
 */
export interface KeyRotation {
  readonly phase: 'installing' | 'removing' | 'withdrawing';
  /** Of the key that is not in use. */
  readonly publicKey: string;
  readonly fingerprint: string;
  /** What failed at the last attempt. Each finding has the `hostId` in its params. */
  readonly findings: readonly Finding[];
  readonly nextAttemptAt: Instant;
  /** The old key is a copy of the provider's and opens other hosts too, so the customer must neither keep nor direct it. */
  readonly isSeparating?: boolean;
}

/** An SSH login for hosts: the user and its sealed private key. */
export const SshCredential = table('ssh_credentials', {
  id: id().primary(),
  name: word(),
  /** The customer whose nodes it is for; null for hosts of the MSP, such as arbiters. */
  customerId: id().nullable().indexed(),
  /** Somebody has asked that customers share this credential of the provider. */
  isShared: flag().default(false),
  user: word().named('login_user'),
  sealedPrivateKey: text(),
  /** In the format of an authorized_keys file. */
  publicKey: text(),
  fingerprint: word(),
  rotation: json<KeyRotation>().nullable(),
  /** During a rotation, the private key that is not in use. */
  sealedOtherKey: text().nullable(),
  version: count(),
  createdAt: instant(),
});
export type SshCredential = Row<typeof SshCredential>;
