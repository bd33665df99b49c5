import type { Actor } from '../kernel/actor.ts';
import type { Finding } from '../kernel/finding.ts';
import { count, id, instant, json, table, text, word, type Row } from '../platform/database/table.ts';
import type {
  CampaignKind,
  CampaignState,
  MemberPhase,
  MemberState,
  CampaignPace,
  RolloverPhase,
} from './rules/campaign.ts';
import type { ClientMode } from './rules/rollover.ts';

/** One change of many clusters, in waves: what was requested, and its progress. */
export const Campaign = table('campaigns', {
  id: id().primary(),
  kind: word<CampaignKind>(),
  /** The customer of the token that requested it; null for the MSP, whose campaigns may have members of every customer. */
  customerId: id().nullable().indexed(),
  /** Why, in the user's words. */
  reason: text(),
  /** Who requested it; its jobs log this as their actor. null after the customer was erased. */
  askedBy: json<Actor>().nullable(),
  pace: json<CampaignPace>(),
  /** Passed to each of its jobs. */
  options: json<Readonly<Record<string, unknown>>>(),
  state: word<CampaignState>().indexed(),
  stoppedBecause: json<Finding>().nullable(),
  /** Votes lost before this were known to the user who resumed the campaign. */
  lossesSince: instant(),
  version: count(),
  createdAt: instant(),
  endedAt: instant().nullable(),
})
  .index(['createdAt'], { name: 'campaigns_by_begin' })
  .index(['endedAt'], { name: 'campaigns_by_end' })
  .index(['lossesSince'], { name: 'campaigns_open', where: 'ended_at IS NULL' });
export type Campaign = Row<typeof Campaign>;

export const CampaignMember = table('campaign_members', {
  id: id().primary(),
  campaignId: id(),
  customerId: id().nullable(),
  /** null where the target is the arbiter itself. */
  clusterId: id().nullable(),
  arbiterId: id(),
  /** A rotation has only one phase. */
  phase: word<MemberPhase>(),
  /** The options of its job, if they are not those of the campaign. */
  options: json<Readonly<Record<string, unknown>>>().nullable(),
  wave: count(),
  state: word<MemberState>().indexed(),
  /** Recorded before the job is requested, so that a process that dies in between makes no second job. */
  jobId: id().nullable(),
  finding: json<Finding>().nullable(),
  retries: count().default(0),
  notBefore: instant().nullable(),
  begunAt: instant().nullable(),
  endedAt: instant().nullable(),
})
  .index(['customerId'], { name: 'campaign_members_by_customer' })
  .unique(['campaignId', 'phase', 'clusterId']);
export type CampaignMember = Row<typeof CampaignMember>;

/** The CAs and the current phase of a `ca-rollover` campaign. */
export const Rollover = table('rollovers', {
  /** The campaign's. */
  id: id().primary(),
  instanceId: id().indexed(),
  arbiterId: id(),
  fromCaId: id(),
  toCaId: id(),
  phase: word<RolloverPhase>(),
  phaseSince: instant(),
  /** When the phase reached its last target; null before that. */
  overSince: instant().nullable(),
  restMs: count(),
  clients: word<ClientMode>(),
  /** What the next phase currently waits for. */
  waitsFor: json<readonly Finding[]>(),
});
export type Rollover = Row<typeof Rollover>;
