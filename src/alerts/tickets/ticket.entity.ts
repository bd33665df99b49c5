import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import { id, instant, text, word } from '../../platform/database/columns.ts';
import type { TicketLink } from './rules/ticket.ts';

/** The latest ticket of a webhook's receiver for a problem. An alert shows only one, but each receiver keeps its own. */
@Entity('tickets')
@Index('tickets_by_customer', ['customerId'])
@Index(['webhookId', 'foreignId'])
export class TicketRow implements TicketLink {
  @PrimaryColumn(id({ name: 'webhook_id' }))
  webhookId!: string;

  @PrimaryColumn(word({ name: 'dedup_key' }))
  dedupKey!: string;

  /** That of the alert. */
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(word({ name: 'foreign_id' }))
  foreignId!: string;

  @Column(word())
  number!: string;

  @Column(word())
  state!: TicketLink['state'];

  @Column(text({ nullable: true }))
  url!: string | null;

  /** When it entered its state. */
  @Column(instant())
  since!: Instant;
}
