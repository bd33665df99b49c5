import { Injectable } from '@nestjs/common';
import { shortOutline, requireConfirmedOutline } from '../changes/engine/plan/plan-outline.ts';
import { RequestJob } from '../changes/engine/plan/request-job.ts';
import { type NewJob, newJob } from '../changes/engine/records/job-requests.schema.ts';
import { presentPlan } from '../changes/engine/records/jobs.schema.ts';
import type { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { sideBySide } from '../platform/side-by-side.ts';
import { RemoveCluster } from '../removal/remove-cluster.ts';
import { CustomerAccess } from './customer-access.ts';
import type { RemovalRequest } from './customer-removal.schema.ts';
import { CustomerRemovalsStore } from './customer-removals.store.ts';
import type { Approval } from '../access/approvals/approval.entity.ts';
import { partyOf } from '../access/approvals/request-approval.ts';
import { AuditStore } from '../audit/audit.store.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { conflict, refused } from '../kernel/refusal.ts';
import { Clock } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import type { ConfirmedWork, PlannedRequest } from './customer-removal.entity.ts';

/** A dead node costs a plan 25 s. */
const AT_ONCE = 8;

type RemovalPlan = Awaited<ReturnType<RequestRemoval['plan']>>;

/** It has only these options, so it answers no question of a plan (invariant 53). */
const offboarding = (clusterId: string, { removePackages, arbiterGone }: RemovalRequest): NewJob => ({
  kind: 'offboard',
  clusterId,
  options: { removePackages, arbiterGone },
  dryRun: false,
});

/** An off-boarding says that it leaves Umpire's key, but the removal takes that away later. */
export const withoutKeyNote = <Planned extends { readonly findings: readonly { readonly code: string }[] }>(
  planned: Planned,
): Planned => ({ ...planned, findings: planned.findings.filter(({ code }) => code !== 'key_not_removed') });

/** Plans the removal of a customer, and begins it. `ContinueRemoval` does the rest. */
@Injectable()
export class RequestRemoval {
  constructor(
    private readonly database: Database,
    private readonly store: CustomerRemovalsStore,
    private readonly clusters: ClustersStore,
    private readonly requestJob: RequestJob,
    private readonly removeCluster: RemoveCluster,
    private readonly access: CustomerAccess,
    private readonly customers: CustomersStore,
    private readonly freezes: FreezeStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** Reads the hosts, and says what it would do now. @throws a refusal: 404; 409 while a job changes a cluster that has no vote */
  async plan(caller: Caller, customerId: string, asked: RemovalRequest) {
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

  /**
   * Stores what a person has confirmed. A removal that has stopped begins again, with a plan of what is left. Any other stays as it is.
   * @throws a refusal: 404; 409 if the plan is refused, is not the confirmed one, or takes a vote unasked, and in a change freeze
   */
  async begin(caller: Caller, id: string, asked: RemovalRequest): Promise<void> {
    const known = await this.store.find(this.database.read, id);
    if (known && known.state !== 'stopped')
      // Its approvals may have been decided since it was last looked at.
      return this.database.write((tx) => this.store.update(tx, { id, state: 'waiting' }, { state: 'running' }));
    const plan = await this.plan(caller, id, asked);
    await this.database.write(async (tx) => {
      await this.customers.hold(tx, id);
      const earlier = await this.store.find(tx, id);
      // Another request was quicker.
      if (earlier && earlier.state !== 'stopped') return;
      const customer = await this.customers.require(tx, caller.scope, id);
      await this.requireAllowed(tx, customer.name, plan, asked);
      const work = workOf(id, plan, asked, await this.store.awaitingApprovals(tx, this.clock.now()));
      const { deletedClusters = [], leftOnHosts = [] } = earlier ?? {};
      const askedBy = partyOf(caller);
      await this.store.replace(tx, { id, state: 'running', askedBy, work, deletedClusters, leftOnHosts, findings: [] });
      const data = { customerId: id, name: customer.name };
      await this.audit.record(tx, caller.actor, id, { kind: 'customer.removal-begun', data });
    });
  }

  private async requireAllowed(tx: Transaction, name: string, plan: RemovalPlan, asked: RemovalRequest): Promise<void> {
    const { clusters, arbiters } = plan;
    if (clusters.length > 0 || arbiters.length > 0) await this.freezes.requireNone(tx);
    if (!plan.allowed) throw refused(clusters.flatMap(({ allowed, findings }) => (allowed ? [] : findings)));
    if (asked.confirmed) requireConfirmedOutline(plan.outline, asked.confirmed, name);
    if (!asked.offboard && clusters.some((cluster) => cluster.offboarding))
      throw conflict('cluster_onboarded', { reason: 'customer', name });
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

const subjectOf = ({ kind, clusterId, arbiterId, options }: NewJob): string =>
  JSON.stringify([kind, clusterId ?? arbiterId, options['customerId']]);

/** @param awaiting the approvals that already wait, which are not requested again */
const workOf = (
  customerId: string,
  { clusters, arbiters }: RemovalPlan,
  asked: RemovalRequest,
  awaiting: readonly Approval[],
): ConfirmedWork => {
  const { waivers = [], jobs = [] } = Object.groupBy(awaiting, ({ kind }) =>
    kind === 'waive-approvals' ? 'waivers' : 'jobs',
  );
  const ids = new Map(jobs.map(({ id, request }) => [subjectOf(newJob.parse(request)), id]));
  const withId = (job: NewJob): PlannedRequest => ({ id: ids.get(subjectOf(job)) ?? randomUUIDv7(), job });
  const options = { customerId, arbiterGone: asked.arbiterGone };
  return {
    clusterIds: clusters.map(({ clusterId }) => clusterId),
    offboardings: clusters.flatMap(({ clusterId, offboarding: plan }) =>
      plan ? withId({ ...offboarding(clusterId, asked), confirmed: plan.outline }) : [],
    ),
    retirements: arbiters.map(({ id }) => withId({ kind: 'retire-instance', arbiterId: id, options, dryRun: false })),
    waiverId: waivers.find((waiver) => waiver.customerId === customerId)?.id ?? randomUUIDv7(),
  };
};
