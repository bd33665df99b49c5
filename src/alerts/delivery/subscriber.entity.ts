import { Column, Index, PrimaryColumn } from 'typeorm';
import type { ChosenEvent } from './rules/notice.ts';
import type { Instant } from '../../kernel/time.ts';
import { count, id, instant, json } from '../../platform/database/columns.ts';

/** The columns that webhooks and mail recipients share. */
export abstract class Subscriber {
  @PrimaryColumn(id())
  id!: string;

  /** Receives only notices about this customer; null: about all. */
  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  /** null: all events, including ones added in later versions. */
  @Column(json({ nullable: true }))
  events!: readonly ChosenEvent[] | null;

  /** How many notices it was sent so far. */
  @Column(count({ name: 'last_sequence' }))
  lastSequence!: number;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;
}
