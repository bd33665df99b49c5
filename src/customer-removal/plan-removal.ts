import { Injectable } from '@nestjs/common';
import { shortOutline } from '../changes/engine/plan/plan-outline.ts';
import { RequestJob } from '../changes/engine/plan/request-job.ts';
import type { NewJob } from '../changes/engine/records/job-requests.schema.ts';
import { presentPlan } from '../changes/engine/records/jobs.schema.ts';
import type { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { Database } from '../platform/database/database.ts';
import { sideBySide } from '../platform/side-by-side.ts';
import { RemoveCluster } from '../removal/remove-cluster.ts';
import { CustomerAccess } from './customer-access.ts';
import type { RemovalRequest } from './customer-removal.schema.ts';
import { CustomerRemovalsStore } from './customer-removals.store.ts';

/** A dead node costs a plan 25 s. */
const AT_ONCE = 8;

export type RemovalPlan = Awaited<ReturnType<PlanRemoval['run']>>;

/** It has only these options, so it answers no question of a plan (invariant 53). */
export const offboarding = (clusterId: string, { removePackages, arbiterGone }: RemovalRequest): NewJob => ({
  kind: 'offboard',
  clusterId,
  options: { removePackages, arbiterGone },
  dryRun: false,
});

/** An off-boarding says that it leaves Umpire's key, but the removal takes that away later. */
export const withoutKeyNote = <Planned extends { readonly findings: readonly { readonly code: string }[] }>(
  planned: Planned,
): Planned => ({ ...planned, findings: planned.findings.filter(({ code }) => code !== 'key_not_removed') });

/** Reads the hosts, and says what the removal of a customer would do now. */
@Injectable()
export class PlanRemoval {
  constructor(
    private readonly database: Database,
    private readonly store: CustomerRemovalsStore,
    private readonly clusters: ClustersStore,
    private readonly requestJob: RequestJob,
    private readonly removeCluster: RemoveCluster,
    private readonly access: CustomerAccess,
  ) {}

  /** @throws a refusal: 404; 409 while a job changes a cluster that has no vote */
  async run(caller: Caller, customerId: string, asked: RemovalRequest) {
    const byNoun = Map.groupBy(await this.access.of(caller, customerId), ({ noun }) => noun);
    const own = await this.clusters.ofCustomer(this.database.read, caller.scope, customerId);
    const byName = own.toSorted((a, b) => a.name.localeCompare(b.name) || a.id.localeCompare(b.id));
    const clusters = await sideBySide(byName, AT_ONCE, (cluster) => this.ofCluster(caller, cluster, asked));
    const arbiters = await this.store.arbitersOf(this.database.read, customerId);
    return {
      allowed: clusters.every(({ allowed }) => allowed),
      clusters,
      arbiters,
      access: [...byNoun].map(([noun, all]) => ({ noun, count: all.length })),
      outline: [
        ...clusters.flatMap(({ clusterId, name, offboarding: plan }) => [
          ...(plan ? shortOutline(plan.outline) : []).map((line) => `${line} in the off-boarding of ${name}`),
          `delete the cluster ${name} (${clusterId})`,
        ]),
        ...arbiters.map(({ id, name }) => `retire the qnetd on ${name} (${id})`),
        `delete the customer ${customerId} with all its access`,
      ],
    };
  }

  private async ofCluster(caller: Caller, { id: clusterId, name, state }: Cluster, asked: RemovalRequest) {
    if (state !== 'onboarded') {
      const { allowed, findings } = await this.removeCluster.run(caller, clusterId, { dryRun: true });
      return { clusterId, name, allowed, findings, offboarding: null };
    }
    const request = { ...offboarding(clusterId, asked), dryRun: true };
    const planned = await this.requestJob.run({ ...caller, newResourceId: null }, request);
    if (planned.kind !== 'plan') throw new Error('a dry run starts no job');
    const plan = withoutKeyNote(presentPlan(planned.plan));
    return { clusterId, name, allowed: plan.allowed, findings: plan.findings, offboarding: plan };
  }
}
