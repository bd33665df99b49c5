import { Injectable } from '@nestjs/common';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { Database } from '../platform/database/database.ts';
import { ChooseDefaults, placesOf } from './choose-defaults.ts';
import type { NewOnboarding } from './onboardings.schema.ts';
import { WaitingClusters } from './waiting/waiting-clusters.ts';
import { RequestJob } from '../changes/engine/plan/request-job.ts';
import type { JobKindName } from '../changes/engine/records/job-requests.schema.ts';
import { presentPlan } from '../changes/engine/records/jobs.schema.ts';
import { isAllowed, refusal, type Plan } from '../changes/rules/jobs/plan.ts';
import { info } from '../kernel/finding.ts';
import type { Given, Planned } from './onboarding.entity.ts';
import { claimChanged } from './waiting/rules/holds.ts';

type Preview = Record<'customerId' | 'arbiterId' | 'clusterId', string | null> & {
  readonly jobKind: Planned['kind'] | null;
  readonly plan: Planned['plan'] | null;
};

const NO_PLAN = { jobKind: null, plan: null };

/** What an onboarding would come to. It stores nothing. */
@Injectable()
export class PlanOnboarding {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly defaults: ChooseDefaults,
    private readonly requestJob: RequestJob,
    private readonly waiting: WaitingClusters,
  ) {}

  /**
   * Plans the job that gives a registered cluster its vote. A device that the cluster already has is taken over.
   * @returns null if another call has started the job meanwhile
   */
  async vote(
    caller: Caller,
    clusterId: string,
    { options, restricted, waitingName, nodes = [] }: Pick<Given, 'options'> & Partial<Given>,
  ): Promise<Planned | null> {
    const planOf = async (kind: JobKindName, given = options): Promise<Plan | null> => {
      const requested = await this.requestJob.run(caller, { kind, clusterId, options: given, dryRun: true });
      return requested.kind === 'plan' ? requested.plan : null;
    };
    const first = await planOf('onboard');
    const kind = first?.findings.some(({ code }) => code === 'device_already_there') ? 'reconcile' : 'onboard';
    const plan = kind === 'onboard' ? first : await planOf(kind);
    if (!plan) return null;
    const hasOtherNode = plan.nodes?.some(({ via }) => !nodes.some((node) => node.via === via));
    if (waitingName !== undefined && hasOtherNode)
      return { kind, plan: presentPlan(refusal([claimChanged(waitingName)])) };
    const restriction = restricted && isAllowed(plan) ? await planOf('restrict', {}) : null;
    return { kind, plan: restriction ? followedBy(plan, restriction) : presentPlan(plan) };
  }

  async preview(caller: Caller, request: NewOnboarding): Promise<Preview> {
    const { asked } = await this.waiting.resolve(caller.scope, request);
    const { clusterId, options = {}, restricted } = asked;
    if (clusterId !== undefined) {
      const { customerId, arbiterId } = await this.clusters.require(this.database.read, caller.scope, clusterId);
      const planned = await this.vote(caller, clusterId, { options, restricted });
      return { customerId, arbiterId, clusterId, jobKind: planned?.kind ?? null, plan: planned?.plan ?? null };
    }
    const customerId = await this.defaults.customerId(caller, asked);
    const first = placesOf(asked.nodes).slice(0, 1);
    const cluster = customerId === null ? null : await this.defaults.clusterAt(caller, customerId, first);
    if (cluster) return { customerId, arbiterId: cluster.arbiterId, clusterId: cluster.id, ...NO_PLAN };
    const [only = null, another] = await this.defaults.arbiterIds(caller, customerId, asked.arbiterId);
    return { customerId, arbiterId: another ? null : only, clusterId: null, ...NO_PLAN };
  }
}

/** The outline stays that of the first job, which is the one that gets approved. */
const followedBy = (plan: Plan, restriction: Plan): Planned['plan'] => {
  if (!isAllowed(restriction)) return presentPlan(refusal(restriction.findings, plan.quorum));
  const findings = [...plan.findings, info('restriction_follows', 'onboarding'), ...restriction.findings];
  return { ...presentPlan({ ...plan, findings }), outline: presentPlan(plan).outline };
};
