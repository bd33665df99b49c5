import { Injectable } from '@nestjs/common';
import type { Approval } from '../access/approvals/approval.entity.ts';
import { partyOf } from '../access/approvals/request-approval.ts';
import { AuditStore } from '../audit/audit.store.ts';
import { requireConfirmedOutline } from '../changes/engine/plan/plan-outline.ts';
import { newJob, type NewJob } from '../changes/engine/records/job-requests.schema.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { conflict, notFound, refused } from '../kernel/refusal.ts';
import { Clock } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import type { ConfirmedWork, PlannedRequest } from './customer-removal.entity.ts';
import type { RemovalRequest } from './customer-removal.schema.ts';
import { CustomerRemovalsStore } from './customer-removals.store.ts';
import { offboarding, PlanRemoval, type RemovalPlan } from './plan-removal.ts';

/** Stores what a person has confirmed. `ContinueRemoval` does it. */
@Injectable()
export class BeginRemoval {
  constructor(
    private readonly database: Database,
    private readonly store: CustomerRemovalsStore,
    private readonly customers: CustomersStore,
    private readonly planRemoval: PlanRemoval,
    private readonly freezes: FreezeStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /**
   * A removal that has stopped begins again, with a plan of what is left. Any other stays as it is.
   * @throws a refusal: 404; 409 if the plan is refused, is not the confirmed one, or takes a vote unasked, and in a change freeze
   */
  async run(caller: Caller, id: string, asked: RemovalRequest): Promise<void> {
    const known = await this.store.find(this.database.read, id);
    if (known && known.state !== 'stopped')
      // Its approvals may have been decided since it was last looked at.
      return this.database.write((tx) => this.store.update(tx, { id, state: 'waiting' }, { state: 'running' }));
    const plan = await this.planRemoval.run(caller, id, asked);
    await this.database.write(async (tx) => {
      await this.customers.hold(tx, id);
      const earlier = await this.store.find(tx, id);
      // Another request was quicker.
      if (earlier && earlier.state !== 'stopped') return;
      const customer = await this.customers.find(tx, caller.scope, id);
      if (!customer) throw notFound('customer');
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
}

const subjectOf = ({ kind, clusterId, arbiterId, options }: NewJob): string =>
  JSON.stringify([kind, clusterId ?? arbiterId, options['customerId']]);

/** @param awaiting approvals that were requested before, so that nobody is asked twice */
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
