import { Injectable } from '@nestjs/common';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { Database } from '../platform/database/database.ts';
import { ChooseDefaults } from './choose-defaults.ts';
import type { Planned } from './onboarding.entity.ts';
import type { NewOnboarding } from './onboardings.schema.ts';
import { PlanVote } from './continue-onboarding.ts';
import { placesOf } from './rules/places.ts';
import { WaitingClusters } from './waiting/waiting-clusters.ts';

export interface Preview {
  readonly customerId: string | null;
  readonly arbiterId: string | null;
  readonly clusterId: string | null;
  readonly jobKind: Planned['kind'] | null;
  readonly plan: Planned['plan'] | null;
}

const NO_PLAN = { jobKind: null, plan: null };

/** What an onboarding would come to. It stores nothing. */
@Injectable()
export class PreviewOnboarding {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly defaults: ChooseDefaults,
    private readonly planVote: PlanVote,
    private readonly waiting: WaitingClusters,
  ) {}

  async run(caller: Caller, request: NewOnboarding): Promise<Preview> {
    const { asked } = await this.waiting.resolve(caller.scope, request);
    if (asked.clusterId !== undefined) return this.ofCluster(caller, asked.clusterId, asked);
    const customerId = await this.defaults.customerId(caller, asked);
    const first = placesOf(asked.nodes).slice(0, 1);
    const cluster = customerId === null ? null : await this.defaults.clusterAt(caller, customerId, first);
    if (cluster) return { customerId, arbiterId: cluster.arbiterId, clusterId: cluster.id, ...NO_PLAN };
    const [only = null, another] = await this.defaults.arbiterIds(caller, customerId, asked.arbiterId);
    return { customerId, arbiterId: another ? null : only, clusterId: null, ...NO_PLAN };
  }

  private async ofCluster(
    caller: Caller,
    clusterId: string,
    { options = {}, restricted }: NewOnboarding,
  ): Promise<Preview> {
    const { customerId, arbiterId } = await this.clusters.require(this.database.read, caller.scope, clusterId);
    const planned = await this.planVote.run(caller, clusterId, { options, restricted });
    return { customerId, arbiterId, clusterId, jobKind: planned?.kind ?? null, plan: planned?.plan ?? null };
  }
}
