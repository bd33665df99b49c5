import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Bearer } from '../../kernel/bearer.ts';
import type { ApprovalState, ApprovedKind } from '../../kernel/approval.ts';
import type { TokenActor } from '../../kernel/actor.ts';
import type { Finding } from '../../kernel/finding.ts';
import type { TokenScope } from '../../kernel/token-scopes.ts';
import type { Instant } from '../../kernel/time.ts';
import { count, id, instant, json, text, word } from '../../platform/database/columns.ts';

/** Who requested or decided. */
export interface Party {
  readonly actor: TokenActor;
  readonly bearer: Bearer;
  readonly scopes: readonly TokenScope[];
  /** The customer that their token was restricted to; null for all. */
  readonly customerId: string | null;
}

/** A change that needs a second person's approval, with its plan. The job or campaign that it starts has the same id. */
@Entity('approvals')
@Index('approvals_undecided', ['expiresAt'], { where: 'decided_at IS NULL' })
export class Approval {
  @PrimaryColumn(id())
  id!: string;

  /** The customer of the job's cluster, or of the token that requested the campaign; null for the MSP. */
  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(word())
  kind!: ApprovedKind;

  /** The original request. It never contains a secret. */
  @Column(json())
  request!: Readonly<Record<string, unknown>>;

  /** A short description for people. */
  @Column(text())
  subject!: string;

  /** SHA-256 of the plan. When the change begins, its plan must still have the same digest. */
  @Column(word())
  digest!: string;

  /** The result of the dry run. */
  @Column(json())
  plan!: Readonly<Record<string, unknown>>;

  @Column(json({ name: 'asked_by' }))
  askedBy!: Party;

  @Column(instant({ name: 'asked_at' }))
  askedAt!: Instant;

  @Column(instant({ name: 'expires_at' }))
  expiresAt!: Instant;

  @Index()
  @Column(word())
  state!: ApprovalState;

  @Column(json({ name: 'decided_by', nullable: true }))
  decidedBy!: Party | null;

  @Column(instant({ name: 'decided_at', nullable: true }))
  decidedAt!: Instant | null;

  /** Why it was rejected. */
  @Column(text({ nullable: true }))
  reason!: string | null;

  /** The job or campaign that it started; the approval's own id if it started neither. */
  @Column(id({ name: 'result_id', nullable: true }))
  resultId!: string | null;

  /** Why it could not begin. */
  @Column(json({ nullable: true }))
  finding!: Finding | null;

  @Column(count())
  version!: number;
}
