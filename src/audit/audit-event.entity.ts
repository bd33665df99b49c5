import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Instant } from '../kernel/time.ts';
import type { Actor } from '../kernel/actor.ts';
import { count, id, instant, json, word } from '../platform/database/columns.ts';
import { optional } from '../platform/database/index-choice.ts';

/*
 * The conditions of the partial indexes. A query uses such an index only if it repeats the condition literally. They read the signed
 * column itself, because a column outside the signature could be changed to hide an event.
 */
export const byAToken = (actor: string): string => `${actor} LIKE '%"tokenId":%'`;
export const byAPerson = (actor: string): string =>
  `${actor} LIKE '%"kind":"token"%' AND ${actor} NOT LIKE '%"campaignId":%'`;
export const byAJob = (actor: string): string => `${actor} LIKE '{"jobId":%'`;

/** What was done, by whom, and to which customer. Rows are only ever added. */
@Entity('audit_events')
@Index(['customerId', 'seq'])
@Index('audit_events_by_kind', ['kind', 'at'], { where: optional('kind') })
@Index('audit_events_of_tokens', ['id'], { where: byAToken('actor') })
@Index('audit_events_of_people', ['id'], { where: byAPerson('actor') })
@Index('audit_events_of_people_by_customer', ['customerId', 'id'], { where: byAPerson('actor') })
@Index('audit_events_of_jobs', ['actor', 'id'], { where: byAJob('actor') })
export class AuditEventRow {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(instant())
  at!: Instant;

  @Column(word())
  kind!: string;

  /** The customer that it concerns; null for the MSP. */
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(json())
  actor!: Actor;

  @Column(json())
  data!: Readonly<Record<string, unknown>>;

  /** Its position in the log: 0, 1, 2 … without gaps, in the order of commits. */
  @Index({ unique: true })
  @Column(count())
  seq!: number;

  /** The hash of its leaf in the tree, in base64 (`audit/rules/leaf.ts`). */
  @Column(word({ name: 'leaf_hash' }))
  leafHash!: string;
}
