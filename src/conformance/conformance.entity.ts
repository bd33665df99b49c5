import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { ConformanceState, KeptCheck } from './rules/judge.ts';
import type { Instant } from '../kernel/time.ts';
import { count, id, instant, json, word } from '../platform/database/columns.ts';

/** The last check results of a cluster or an arbiter. */
@Entity('conformance_results')
@Index('not_conformant', ['subjectId'], { where: `state <> 'conformant'` })
export class ConformanceRow {
  /** The cluster's or the arbiter's id. */
  @PrimaryColumn(id({ name: 'subject_id' }))
  subjectId!: string;

  @Column(word())
  kind!: 'cluster' | 'arbiter';

  /** null for an arbiter, which belongs to the MSP. */
  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(id({ name: 'arbiter_id' }))
  arbiterId!: string;

  @Column(word())
  state!: ConformanceState;

  /** The number of failed and of unknown checks. */
  @Column(count())
  failed!: number;

  @Column(count())
  unseen!: number;

  @Column(json())
  checks!: readonly KeptCheck[];

  @Column(instant({ name: 'checked_at' }))
  checkedAt!: Instant;

  @Column(instant({ name: 'next_at' }))
  nextAt!: Instant;

  /** When its alerts must next be evaluated: right after a check, or when the passing of time can change one; null for never. */
  @Index()
  @Column(instant({ name: 'evaluate_at', nullable: true }))
  evaluateAt!: Instant | null;
}
