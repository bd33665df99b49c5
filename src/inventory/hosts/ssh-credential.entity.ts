import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Finding } from '../../kernel/finding.ts';
import type { Instant } from '../../kernel/time.ts';
import { count, id, instant, json, text, word } from '../../platform/database/columns.ts';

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
}

/** An SSH login for hosts: the user and its sealed private key. */
@Entity('ssh_credentials')
export class SshCredential {
  @PrimaryColumn(id())
  id!: string;

  @Column(word())
  name!: string;

  /** The customer whose nodes it is for; null for hosts of the MSP, such as arbiters. */
  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(word({ name: 'login_user' }))
  user!: string;

  @Column(text({ name: 'sealed_private_key' }))
  sealedPrivateKey!: string;

  /** In the format of an authorized_keys file. */
  @Column(text({ name: 'public_key' }))
  publicKey!: string;

  @Column(word())
  fingerprint!: string;

  @Column(json({ nullable: true }))
  rotation!: KeyRotation | null;

  /** During a rotation, the private key that is not in use. */
  @Column(text({ name: 'sealed_other_key', nullable: true }))
  sealedOtherKey!: string | null;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;
}
