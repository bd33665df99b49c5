import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { AuditEvent } from '../../audit/rules/event.ts';
import type { Cluster } from '../../inventory/clusters/cluster.entity.ts';
import { customerOf } from '../../kernel/scope.ts';
import { intoWaves } from './rules/waves.ts';
import type { Clock, Instant } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { Database, type Session } from '../../platform/database/database.ts';
import type { Caller } from '../../kernel/caller.ts';
import { conflict, notFound } from '../../kernel/refusal.ts';
import type { Campaign } from './campaign.entity.ts';
import { DriveCampaigns } from './drive-campaigns.ts';
import type { NewRotation } from './campaigns.schema.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { membersOf, type Turn } from './members.ts';

export const newCampaignOf = (
  { newResourceId, scope, actor }: Caller,
  { kind, reason, pace, options }: Pick<Campaign, 'kind' | 'reason' | 'pace' | 'options'>,
  now: Instant,
): Campaign => {
  const id = newResourceId ?? randomUUIDv7();
  return {
    id,
    customerId: customerOf(scope),
    askedBy: { ...actor, campaignId: id },
    kind,
    reason,
    pace,
    options,
    state: 'running',
    stoppedBecause: null,
    lossesSince: now,
    version: 1,
    createdAt: now,
    endedAt: null,
  };
};

export const startedEvent = ({ id, kind, reason }: Campaign, clusters: number): AuditEvent => ({
  kind: 'campaign.started',
  data: { campaignId: id, campaignKind: kind, reason, clusters },
});

@Injectable()
export class StartCampaign {
  constructor(
    private readonly database: Database,
    private readonly campaigns: CampaignsStore,
    private readonly audit: AuditStore,
    private readonly driver: DriveCampaigns,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /**
   * Which clusters would be changed, in which wave.
   * @throws a problem: 404 for a cluster that does not exist or is not onboarded, 409 `nothing_selected`
   */
  async waves(caller: Caller, asked: NewRotation): Promise<readonly Turn[]> {
    return intoWaves(await this.targets(this.database.read, caller, asked), asked.pace);
  }

  /** Stores the campaign; `DriveCampaigns` begins it. @throws as `waves` does */
  async run(caller: Caller, asked: NewRotation): Promise<Campaign> {
    const started = await this.database.write(async (tx) => {
      const clusters = await this.targets(tx, caller, asked);
      const targets = clusters.map(({ id: clusterId, customerId, arbiterId }) => ({
        clusterId,
        customerId,
        arbiterId,
      }));
      const campaign = newCampaignOf(caller, asked, this.clock.now());
      await this.campaigns.insert(tx, campaign, membersOf(campaign, 'rotation', targets, []));
      await this.audit.record(tx, caller.actor, campaign.customerId, startedEvent(campaign, targets.length));
      return campaign;
    });
    this.driver.wake();
    return started;
  }

  private async targets(session: Session, { scope }: Caller, { selector }: NewRotation): Promise<readonly Cluster[]> {
    const found = await this.campaigns.selected(session, scope, selector);
    const { clusterIds } = selector;
    if (clusterIds === undefined) return demandSome(found);
    const byId = new Map(found.map((cluster) => [cluster.id, cluster]));
    // In the order of the request, because the first ones are the canaries.
    return [...new Set(clusterIds)].map((id) => {
      const cluster = byId.get(id);
      if (!cluster) throw notFound(`onboarded cluster ${id}`);
      return cluster;
    });
  }
}

const demandSome = (clusters: readonly Cluster[]): readonly Cluster[] => {
  if (clusters.length === 0)
    throw conflict('nothing_selected', 'No onboarded cluster matches the selector, so there is nothing to change.');
  return clusters;
};
