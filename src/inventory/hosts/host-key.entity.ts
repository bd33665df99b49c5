import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import { count, flag, id, instant, word } from '../../platform/database/columns.ts';

/**
 * An SSH host key that a user has confirmed, or still has to. There is one row per registered host, so an address that two customers
 * use is confirmed twice.
 */
@Entity('host_keys')
export class HostKey {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(word())
  address!: string;

  @Column(count())
  port!: number;

  /** The id of the jump host or tunnel through which it is reached; null for a direct connection. */
  @Column(id({ nullable: true }))
  via!: string | null;

  @Index()
  @Column(word())
  status!: 'unconfirmed' | 'confirmed';

  /** In OpenSSH's format; null until the host was first reached. */
  @Index('host_keys_fingerprint')
  @Column(word({ nullable: true }))
  fingerprint!: string | null;

  /** What the host presented instead of the confirmed key at the last login. It is never trusted. */
  @Column(word({ name: 'changed_to', nullable: true }))
  changedTo!: string | null;

  @Column(instant({ name: 'seen_at', nullable: true }))
  seenAt!: Instant | null;

  @Column(instant({ name: 'confirmed_at', nullable: true }))
  confirmedAt!: Instant | null;

  /** Only a customer has confirmed it, which does not count for a credential of the provider. */
  @Column(flag({ name: 'by_customer', default: false }))
  byCustomer!: boolean;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;
}

export type HostPlace = Pick<HostKey, 'customerId' | 'address' | 'port' | 'via'>;
