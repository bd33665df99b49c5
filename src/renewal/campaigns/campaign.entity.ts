import { Column, Entity, Index, PrimaryColumn, Unique } from 'typeorm';
import type { Actor } from '../../kernel/actor.ts';
import type { CampaignKind, CampaignState, MemberPhase, MemberState, Pace } from './rules/campaign.ts';
import type { Finding } from '../../kernel/finding.ts';
import type { Instant } from '../../kernel/time.ts';
import { count, id, instant, json, text, word } from '../../platform/database/columns.ts';

/** One change of many clusters, in waves: what was requested, and its progress. */
@Entity('campaigns')
@Index('campaigns_open', ['lossesSince'], { where: 'ended_at IS NULL' })
export class Campaign {
  @PrimaryColumn(id())
  id!: string;

  @Column(word())
  kind!: CampaignKind;

  /** The customer of the token that requested it; null for the MSP, whose campaigns may have members of every customer. */
  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  /** Why, in the user's words. */
  @Column(text())
  reason!: string;

  /** Who requested it; its jobs log this as their actor. null after the customer was erased. */
  @Column(json({ name: 'asked_by', nullable: true }))
  askedBy!: Actor | null;

  @Column(json())
  pace!: Pace;

  /** Passed to each of its jobs. */
  @Column(json())
  options!: Readonly<Record<string, unknown>>;

  @Index()
  @Column(word())
  state!: CampaignState;

  @Column(json({ name: 'stopped_because', nullable: true }))
  stoppedBecause!: Finding | null;

  /** Votes lost before this were known to the user who resumed the campaign. */
  @Column(instant({ name: 'losses_since' }))
  lossesSince!: Instant;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;

  @Column(instant({ name: 'ended_at', nullable: true }))
  endedAt!: Instant | null;
}

@Entity('campaign_members')
@Index('campaign_members_by_customer', ['customerId'])
@Unique(['campaignId', 'phase', 'clusterId'])
export class CampaignMember {
  @PrimaryColumn(id())
  id!: string;

  @Column(id({ name: 'campaign_id' }))
  campaignId!: string;

  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  /** null where the target is the arbiter itself. */
  @Column(id({ name: 'cluster_id', nullable: true }))
  clusterId!: string | null;

  @Column(id({ name: 'arbiter_id' }))
  arbiterId!: string;

  /** A rotation has only one phase. */
  @Column(word())
  phase!: MemberPhase;

  /** The options of its job, if they are not those of the campaign. */
  @Column(json({ nullable: true }))
  options!: Readonly<Record<string, unknown>> | null;

  @Column(count())
  wave!: number;

  @Index()
  @Column(word())
  state!: MemberState;

  /** Recorded before the job is requested, so that a process that dies in between makes no second job. */
  @Column(id({ name: 'job_id', nullable: true }))
  jobId!: string | null;

  @Column(json({ nullable: true }))
  finding!: Finding | null;

  @Column(instant({ name: 'not_before', nullable: true }))
  notBefore!: Instant | null;

  @Column(instant({ name: 'begun_at', nullable: true }))
  begunAt!: Instant | null;

  @Column(instant({ name: 'ended_at', nullable: true }))
  endedAt!: Instant | null;
}
