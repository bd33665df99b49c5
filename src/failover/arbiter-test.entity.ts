import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Finding } from '../kernel/finding.ts';
import type { Instant } from '../kernel/time.ts';
import { id, instant, json, word } from '../platform/database/columns.ts';
import type { TestKind, TestResult } from './rules/test-result.ts';

/** The latest proof of an instance, or the latest test of its copy on the standby. Earlier ones are among the proofs. */
@Entity('arbiter_tests')
export class ArbiterTest implements TestResult {
  @PrimaryColumn(id({ name: 'instance_id' }))
  instanceId!: string;

  @PrimaryColumn(word())
  kind!: TestKind;

  @Column(id({ name: 'job_id', nullable: true }))
  jobId!: string | null;

  @Column(json({ nullable: true }))
  finding!: Finding | null;

  @Column(word({ nullable: true }))
  tested!: string | null;

  @Column(instant())
  at!: Instant;
}
