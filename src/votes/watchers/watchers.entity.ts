import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import { id, instant, word } from '../../platform/database/columns.ts';

/** Which process watches an arbiter and its clusters. Empty on SQLite. */
@Entity('watch_leases')
export class WatchLease {
  @PrimaryColumn(id({ name: 'arbiter_id' }))
  arbiterId!: string;

  @Column(id({ name: 'process_id' }))
  processId!: string;

  /** By the clock of the database server. */
  @Column(instant({ name: 'expires_at' }))
  expiresAt!: Instant;
}

/** An extra check that waits for the process that watches the arbiter. Empty on SQLite. */
@Entity('check_requests')
export class CheckRequest {
  @PrimaryColumn(id({ name: 'arbiter_id' }))
  arbiterId!: string;

  @PrimaryColumn(word())
  name!: string;

  @PrimaryColumn(id({ name: 'subject_id' }))
  subjectId!: string;
}
