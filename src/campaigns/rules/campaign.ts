import type { Finding } from '../../kernel/finding.ts';
import type { Instant } from '../../kernel/time.ts';

/**
 * `rotation`: new certificates for many clusters. `ca-rollover`: a new generation of the CA for one arbiter and all its clusters. `move`: many
 * clusters change to another arbiter or address. `rebuild`: another host takes the place of a lost arbiter. `restriction`: many clusters
 * are restricted, or that is lifted.
 */
export const CAMPAIGN_KINDS = ['rotation', 'ca-rollover', 'move', 'rebuild', 'restriction'] as const;
export type CampaignKind = (typeof CAMPAIGN_KINDS)[number];

/**
 * How one generation of a CA replaces another without a refused connection at any moment (invariant 18): first both sides trust both
 * CAs, then the nodes get new certificates, then the arbiter. The old CA is distrusted only when none of its certificates is in use.
 */
export const ROLLOVER_PHASES = ['trust', 'clients', 'server', 'distrust'] as const;
export type RolloverPhase = (typeof ROLLOVER_PHASES)[number];

/** A move or a rebuild sets up the instances, points the clusters to them, and closes their ports. */
export const RELOCATION_PHASES = ['instances', 'clusters', 'firewalls'] as const;

/** A rotation and a restriction have one phase, the others several. */
export const MEMBER_PHASES = ['rotation', ...ROLLOVER_PHASES, ...RELOCATION_PHASES, 'restriction'] as const;
export type MemberPhase = (typeof MEMBER_PHASES)[number];

/**
 * `stopped`: something went wrong, and a user must decide how to continue. `paused`: a user paused it. In both states nothing new
 * begins, and changes under way are completed.
 */
export const CAMPAIGN_STATES = ['running', 'paused', 'stopped', 'done', 'aborted'] as const;
export type CampaignState = (typeof CAMPAIGN_STATES)[number];

/**
 * `refused`: the gates did not allow the change, for example because the cluster is degraded. Nothing was changed, and the finding says
 * why. `dropped`: the target no longer needs the change or no longer exists. Neither counts as a failure.
 */
export const MEMBER_STATES = ['waiting', 'under-way', 'done', 'failed', 'refused', 'dropped'] as const;
export type MemberState = (typeof MEMBER_STATES)[number];

/** One target of a campaign: a cluster, or an arbiter where `clusterId` is null. */
export interface MemberFacts {
  readonly id: string;
  readonly clusterId: string | null;
  readonly arbiterId: string;
  /** null for an arbiter, which is the MSP's own. */
  readonly customerId: string | null;
  /** Wave 0 holds the canaries. */
  readonly wave: number;
  readonly state: MemberState;
  readonly begunAt: Instant | null;
  readonly endedAt: Instant | null;
  /** Until when it is postponed because of another change. */
  readonly notBefore: Instant | null;
  /** Why it failed, was refused or was postponed. */
  readonly finding: Finding | null;
  /** How often a failover has tried it again by itself. */
  readonly retries: number;
}

/** How fast a campaign goes. */
export interface CampaignPace {
  /** How many targets are changed first, as a test. */
  readonly canaries: number;
  /** How much larger each wave is than the one before; at least 1. */
  readonly growth: number;
  readonly largestWave: number;
  /** How many changes run at once on one arbiter, and for one customer. */
  readonly perArbiter: number;
  readonly perCustomer: number;
}

/**
 * One canary, then waves that double up to 25: after five waves, 31 clusters have shown that the change works. Two at once on an
 * arbiter, because one qnetd process serves them all; one at a time per customer, so that nobody has two clusters changing.
 */
export const USUAL_PACE: CampaignPace = { canaries: 1, growth: 2, largestWave: 25, perArbiter: 2, perCustomer: 1 };

/**
 * Every second counts in a failover, so all clusters follow the canaries at once. A move needs the arbiter's lock only for three short
 * scripts after the vote is back. With many more at once, those could wait longer than the 20 s that `change.sh` allows.
 */
export const REBUILD_PACE: CampaignPace = {
  canaries: 3,
  growth: 10_000,
  largestWave: 10_000,
  perArbiter: 40,
  perCustomer: 40,
};

export const isOver = ({ state }: Pick<MemberFacts, 'state'>): boolean => state !== 'waiting' && state !== 'under-way';
