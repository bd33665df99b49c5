import type { MemberPhase } from './rules/campaign.ts';
import type { PhaseTarget } from './rules/rollover.ts';
import { intoWaves } from './rules/pace.ts';
import type { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import type { Campaign, CampaignMember } from './campaign.entity.ts';

/** The state of a member that is new, or is to be tried again. */
export const NOT_BEGUN = {
  state: 'waiting',
  jobId: null,
  finding: null,
  notBefore: null,
  begunAt: null,
  endedAt: null,
  retries: 0,
} as const;

export type MemberTarget = PhaseTarget & Partial<Pick<CampaignMember, 'options'>>;

export const clusterTarget = ({ id, customerId, arbiterId }: Cluster): MemberTarget => ({
  clusterId: id,
  customerId,
  arbiterId,
});

/** The targets of each phase, in the order of the phases. */
export type Phases = readonly (readonly [MemberPhase, readonly MemberTarget[]])[];

/** A cluster with its wave. */
export interface Turn {
  readonly target: Cluster;
  readonly wave: number;
}

/**
 * New members of a campaign, in waves after the existing ones. An arbiter gets its own wave before its clusters.
 * @param before the existing members
 */
export const membersOf = (
  { id: campaignId, pace }: Pick<Campaign, 'id' | 'pace'>,
  phase: MemberPhase,
  targets: readonly MemberTarget[],
  before: readonly CampaignMember[],
): CampaignMember[] => {
  const first = Math.max(-1, ...before.map(({ wave }) => wave)) + 1;
  const arbiters = targets.filter(({ clusterId }) => clusterId === null).map((target) => ({ target, wave: 0 }));
  const clusters = intoWaves(
    targets.filter(({ clusterId }) => clusterId !== null),
    pace,
  ).map(({ target, wave }) => ({ target, wave: wave + arbiters.length }));
  return [...arbiters, ...clusters].map(({ target: { clusterId, arbiterId, customerId, options = null }, wave }) => ({
    id: randomUUIDv7(),
    campaignId,
    clusterId,
    customerId,
    arbiterId,
    phase,
    options,
    wave: first + wave,
    ...NOT_BEGUN,
  }));
};
