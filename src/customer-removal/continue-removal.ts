import { Injectable } from '@nestjs/common';
import type { Approval } from '../access/approvals/approval.entity.ts';
import { DecideApproval, requesterOf } from '../access/approvals/decide-approval.ts';
import { WaiveApprovals } from '../access/approvals/waive-approvals.ts';
import { SubmitJob } from '../changes/engine/plan/submit-job.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { Customers } from '../customers/customers.ts';
import type { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { error } from '../kernel/finding.ts';
import { conflict, refused, Refusal } from '../kernel/refusal.ts';
import { Clock, type Instant } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { RemoveCluster } from '../removal/remove-cluster.ts';
import { CustomerAccess } from './customer-access.ts';
import type { CustomerRemoval, PlannedRequest, RemovalState } from './customer-removal.entity.ts';
import { CustomerRemovalsStore } from './customer-removals.store.ts';

/** One that is approved, but has not begun, begins when it is approved again. */
export const isAwaited = ({ state, resultId, expiresAt }: Approval, now: Instant): boolean =>
  ['awaiting', 'approved'].includes(state) && resultId === null && now < expiresAt;

/** Somebody who cancels a job wants no further one, even if it was too late for that job. */
const stopsRemoval = ({ state, cancelRequested }: Job): boolean =>
  state === 'undone' || state === 'cancelled' || (state === 'done' && cancelRequested);

/**
 * Takes a removal as far as it can go, with the rights and under the name of the person who requested it. Every part is the job or the use
 * case of a single request, and looks at what is left, so it can be repeated after any of them.
 */
@Injectable()
export class ContinueRemoval {
  constructor(
    private readonly database: Database,
    private readonly store: CustomerRemovalsStore,
    private readonly storedCustomers: CustomersStore,
    private readonly customers: Customers,
    private readonly clusters: ClustersStore,
    private readonly submitJob: SubmitJob,
    private readonly removeCluster: RemoveCluster,
    private readonly access: CustomerAccess,
    private readonly decisions: DecideApproval,
    private readonly waiver: WaiveApprovals,
    private readonly freezes: FreezeStore,
    private readonly clock: Clock,
  ) {}

  /** @throws the refusal of a part, or why one of its jobs or approvals has failed */
  async run(removal: CustomerRemoval, signal: AbortSignal): Promise<RemovalState> {
    const { id, askedBy, work } = removal;
    const session = this.database.read;
    const caller = { ...requesterOf(removal), newResourceId: null };
    const { approvals, jobs } = await this.store.requestsOf(session, removal);
    const customer = await this.storedCustomers.find(session, caller.scope, id);
    if (!customer) return 'done';
    const failed = jobs.find(stopsRemoval);
    if (failed) throw refused(failed.finding ? [failed.finding] : []);
    if (jobs.some(({ state }) => state === 'frozen')) return 'waiting';
    if (jobs.some(({ state }) => state !== 'done') || (await this.store.isBusy(session, removal))) return 'running';
    await this.decisions.requireRequester(askedBy);
    const notBegun = (requests: readonly PlannedRequest[]) =>
      requests.filter((request) => !jobs.some((job) => job.id === request.id));

    // All votes go first, so that Umpire can still give each of them back if one cluster fails.
    const clusters = await this.clusters.ofCustomer(session, caller.scope, id);
    requireOnlyConfirmed(clusters, removal);
    const votingIds = clusters.filter(({ state }) => state === 'onboarded').map((cluster) => cluster.id);
    const offboardings = notBegun(work.offboardings).filter(({ job }) => votingIds.includes(job.clusterId ?? ''));
    if (offboardings.length > 0) return this.requestNext(caller, offboardings, approvals);
    await this.removeClusters(caller, removal, clusters, signal);

    // Not before the votes are gone, so that a removal that is given up leaves the approvals on.
    if (customer.requiresApproval) {
      if (!this.waitsFor(work.waiverId, approvals))
        await this.waiver.ask({ ...caller, newResourceId: work.waiverId }, id);
      return 'waiting';
    }
    await this.removeAccess(caller, removal);

    const arbiterIds = (await this.store.arbitersOf(session, id)).map((arbiter) => arbiter.id);
    const retirements = notBegun(work.retirements).filter(({ job }) => arbiterIds.includes(job.arbiterId ?? ''));
    if (retirements.length > 0) return this.requestNext(caller, retirements, approvals);
    await this.customers.delete(caller, id, '*');
    return 'done';
  }

  /** Starts one job. If they need approval, all are requested together. */
  private async requestNext(
    caller: Caller,
    requests: readonly PlannedRequest[],
    approvals: readonly Approval[],
  ): Promise<RemovalState> {
    for (const { id, job } of requests.filter((request) => !this.waitsFor(request.id, approvals))) {
      const { kind } = await this.submitJob.run({ ...caller, newResourceId: id }, job);
      if (kind === 'job') return 'running';
    }
    return 'waiting';
  }

  /** @returns false if this approval has not been requested @throws a refusal if nothing will come of it */
  private waitsFor(id: string, approvals: readonly Approval[]): boolean {
    const approval = approvals.find((one) => one.id === id);
    if (!approval) return false;
    if (isAwaited(approval, this.clock.now())) return true;
    if (approval.finding) throw conflict(approval.finding);
    const { state } = approval;
    throw state === 'awaiting' ? conflict('approval_expired') : conflict('approval_decided', { state });
  }

  private async removeClusters(
    caller: Caller,
    removal: CustomerRemoval,
    clusters: readonly Cluster[],
    signal: AbortSignal,
  ): Promise<void> {
    const deletedClusters = [...removal.deletedClusters];
    for (const { id, name } of clusters) {
      signal.throwIfAborted();
      // In a freeze, the record would go while the key stays on the nodes, and nobody has confirmed that.
      await this.freezes.requireNone(this.database.read);
      const { findings } = await this.removeCluster.run(caller, id);
      deletedClusters.push({ id, name, findings });
      await this.database.write((tx) => this.store.update(tx, { id: removal.id }, { deletedClusters }));
    }
  }

  private async removeAccess(caller: Caller, removal: CustomerRemoval): Promise<void> {
    const all = await this.access.of(caller, removal.id);
    // No cluster is left, so these are hosts that Umpire has never been allowed to change.
    const leftOnHosts = [...new Set([...removal.leftOnHosts, ...all.flatMap(({ left }) => left ?? [])])];
    await this.database.write((tx) => this.store.update(tx, { id: removal.id }, { leftOnHosts }));
    for (const access of all)
      await access.remove().catch((thrown: unknown) => {
        // It has gone with an earlier one, as an invitation does with the token that made it.
        if (!(thrown instanceof Refusal && thrown.reason === 'not-found')) throw thrown;
      });
  }
}

/** Nobody has confirmed the removal of a cluster that was added since (invariant 36). */
const requireOnlyConfirmed = (clusters: readonly Cluster[], { work }: CustomerRemoval): void => {
  const added = clusters.filter(({ id }) => !work.clusterIds.includes(id));
  if (added.length === 0) return;
  const left = { ids: added.map(({ id }) => id), names: added.map(({ name }) => name) };
  throw conflict(error('customer_in_use', 'new clusters', left));
};
