import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import { id, instant, word } from '../../platform/database/columns.ts';

/** A time in which a node was known to be out of its cluster. Transitions cannot tell: the state often changes before the cause is known. */
@Entity('node_outages')
export class NodeOutage {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(id({ name: 'cluster_id' }))
  clusterId!: string;

  @Column(id({ name: 'customer_id' }))
  customerId!: string;

  @Column(word())
  address!: string;

  @Column(instant({ name: 'from_at' }))
  from!: Instant;

  /** null while it lasts. */
  @Index()
  @Column(instant({ name: 'to_at', nullable: true }))
  to!: Instant | null;
}
