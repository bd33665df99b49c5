import { Column, Entity, Index, PrimaryColumn, Unique } from 'typeorm';
import type { Instant } from '../kernel/time.ts';
import { count, flag, id, instant, text, word } from '../platform/database/columns.ts';

@Entity('customers')
export class Customer {
  @PrimaryColumn(id())
  id!: string;

  @Column(word())
  name!: string;

  /** For searching and sorting. The store sets it. */
  @Column(text({ name: 'folded_name', nullable: true }))
  foldedName?: string;

  /** Changes of many clusters, and changes that cannot be undone, need a second person's approval. */
  @Column(flag({ name: 'requires_approval', default: false }))
  requiresApproval!: boolean;

  /** For the MSP only, such as whom to call. */
  @Column(text({ nullable: true }))
  notes!: string | null;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;

  @Column(instant({ name: 'updated_at' }))
  updatedAt!: Instant;
}

/** The customer's id in another system, such as a ticket system or an inventory. */
@Entity('customer_refs')
@Unique(['system', 'ref'])
export class CustomerRef {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(id({ name: 'customer_id' }))
  customerId!: string;

  @Column(word())
  system!: string;

  @Column(word())
  ref!: string;
}
