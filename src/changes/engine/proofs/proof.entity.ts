import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Instant } from '../../../kernel/time.ts';
import { flag, id, instant, word } from '../../../platform/database/columns.ts';
import type { ProofOutcome, TestKind } from '../../rules/jobs/proof.ts';

/**
 * One proof of a qnetd, or one test of its copy on the standby. There is one for each qnetd and night, forever, so the rows are stored in
 * the order of their key and have no other index.
 */
@Entity('proofs', { withoutRowid: true })
export class Proof {
  @PrimaryColumn(id({ name: 'arbiter_id' }))
  arbiterId!: string;

  @PrimaryColumn(instant())
  at!: Instant;

  /** The stand-in cluster is named after it. If there is a job, it has the same id. */
  @PrimaryColumn(id())
  id!: string;

  @Column(id({ name: 'instance_id' }))
  instanceId!: string;

  @Column(word())
  kind!: TestKind;

  @Column(word())
  outcome!: ProofOutcome;

  /** The code of the failure, or of the warning that it passed with. */
  @Column(word({ nullable: true }))
  cause!: string | null;

  /** Whether its steps and commands are stored. */
  @Column(flag({ name: 'has_job' }))
  hasJob!: boolean;

  /** Of the stand-in cluster's certificate. null if the proof began as a job, whose certificate is among the others. */
  @Column(word({ nullable: true }))
  serial!: string | null;
}
