import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import { count, id, instant, word } from '../../platform/database/columns.ts';
import type { UsageKind } from './rules/mail-limits.ts';

/** How much of a daily limit a customer has used. It is stored apart from recipients and deliveries, because a customer can delete those. */
@Entity('mail_usage')
export class MailUsage {
  @PrimaryColumn(id({ name: 'customer_id' }))
  customerId!: string;

  @PrimaryColumn(word())
  kind!: UsageKind;

  @Column(instant())
  since!: Instant;

  @Column(count())
  used!: number;
}
