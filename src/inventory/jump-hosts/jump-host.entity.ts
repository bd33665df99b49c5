import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import { count, id, instant, word } from '../../platform/database/columns.ts';

/** An SSH server that forwards the service's connections to hosts behind it. It is always reached directly. */
@Entity('jump_hosts')
export class JumpHost {
  @PrimaryColumn(id())
  id!: string;

  @Column(word())
  name!: string;

  /** The customer whose nodes it leads to; null if it leads to arbiters. */
  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(word())
  address!: string;

  @Column(count({ name: 'ssh_port' }))
  sshPort!: number;

  @Column(id({ name: 'credential_id' }))
  credentialId!: string;

  @Column(id({ name: 'host_key_id' }))
  hostKeyId!: string;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;
}
