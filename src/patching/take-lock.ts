import { Injectable } from '@nestjs/common';
import { partyOf } from '../access/approvals/request-approval.ts';
import { RequestJob } from '../changes/engine/plan/request-job.ts';
import type { NewJob } from '../changes/engine/records/job-requests.schema.ts';
import { isAllowed, refusal, type Plan } from '../changes/rules/jobs/plan.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { namedNode } from '../inventory/clusters/rules/named-node.ts';
import { MaintenanceStore } from '../inventory/maintenance/maintenance.store.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import { ChangeLock } from '../inventory/reboot-locks/change-lock.ts';
import type { RebootLock } from '../inventory/reboot-locks/reboot-lock.entity.ts';
import { RebootLocksStore } from '../inventory/reboot-locks/reboot-locks.store.ts';
import { isOwner, lockHeld } from '../inventory/reboot-locks/rules/owner.ts';
import { findFromEarlierAttempt, type Caller } from '../kernel/caller.ts';
import { error, type Finding } from '../kernel/finding.ts';
import { refused } from '../kernel/refusal.ts';
import { Clock, iso, MINUTE_MS, plus } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database } from '../platform/database/database.ts';
import type { NewLock } from './reboot-locks.schema.ts';

/** How long the owner of an overdue lock is taken to need still. */
const OVERDUE_REBOOT_MS = 30 * MINUTE_MS;

const drainOf = ({ clusterId, nodeId, mayStop }: RebootLock): NewJob => ({
  kind: 'drain-node',
  clusterId,
  options: { node: nodeId, mayStop },
  dryRun: false,
});

/** The plan of the drain is the evidence for a lock, and both are stored together (invariant 55). */
@Injectable()
export class TakeLock {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly windows: MaintenanceStore,
    private readonly locks: RebootLocksStore,
    private readonly changeLock: ChangeLock,
    private readonly requestJob: RequestJob,
    private readonly permits: CheckPermits,
    private readonly clock: Clock,
  ) {}

  /** @throws a refusal: 404; 409 with every reason */
  async run(caller: Caller, asked: NewLock): Promise<RebootLock> {
    const before = await findFromEarlierAttempt(caller, (scope, id) => this.locks.find(this.database.read, scope, id));
    if (before) return before;
    const cluster = await this.clusters.require(this.database.read, caller.scope, asked.clusterId);
    const wanted = this.draft(caller, cluster, asked);
    const held = await this.locks.heldOn(this.database.read, cluster.id);
    if (held) return this.repeat(caller, cluster, wanted, held);
    try {
      return await this.take(caller, cluster, wanted);
    } catch (thrown) {
      // Another request may have been quicker.
      const winner = await this.locks.heldOn(this.database.read, cluster.id);
      if (!winner) throw thrown;
      return this.repeat(caller, cluster, wanted, winner);
    }
  }

  async plan(caller: Caller, asked: NewLock): Promise<Plan> {
    const cluster = await this.clusters.require(this.database.read, caller.scope, asked.clusterId);
    const held = await this.locks.heldOn(this.database.read, cluster.id);
    return held ? refusal([lockHeld(held)]) : this.planOf(caller, cluster, this.draft(caller, cluster, asked));
  }

  private async take(caller: Caller, cluster: ClusterWithNodes, lock: RebootLock): Promise<RebootLock> {
    // The job's own plan knows nothing of these reasons.
    if (cluster.restriction !== null || (await this.arbiterMaintenance(cluster, lock)).length > 0)
      await this.requireAllowed(caller, cluster, lock);
    const { job, steps, store } = await this.requestJob.withoutStoring(
      { ...caller, newResourceId: lock.jobId },
      drainOf(lock),
    );
    await store(job, steps, (tx) => this.changeLock.insert(tx, caller.actor, lock));
    return lock;
  }

  /** A grant can be hours old, so its owner gets it again only on fresh evidence. */
  private async repeat(caller: Caller, cluster: ClusterWithNodes, wanted: RebootLock, held: RebootLock) {
    if (!isOwner(held, caller, wanted.owner) || held.nodeId !== wanted.nodeId) throw refused([lockHeld(held)]);
    if (held.state !== 'granted') return held;
    await this.requireAllowed(caller, cluster, held);
    return this.locks.require(this.database.read, caller.scope, held.id);
  }

  private async requireAllowed(caller: Caller, cluster: ClusterWithNodes, lock: RebootLock): Promise<void> {
    const plan = await this.planOf(caller, cluster, lock);
    if (!isAllowed(plan)) throw refused(plan.findings);
  }

  private async planOf(caller: Caller, cluster: ClusterWithNodes, lock: RebootLock): Promise<Plan> {
    const planned = await this.requestJob.run({ ...caller, newResourceId: null }, { ...drainOf(lock), dryRun: true });
    if (planned.kind !== 'plan') throw new Error('a dry run starts no job');
    const plan = await this.withWindowUntilDue(planned.plan, cluster, lock);
    return { ...plan, findings: [...(await this.arbiterMaintenance(cluster, lock)), ...plan.findings] };
  }

  /** On restricted nodes, the return needs an access window too, and so does ending the maintenance mode if the peer fails. */
  private async withWindowUntilDue(plan: Plan, cluster: ClusterWithNodes, lock: RebootLock): Promise<Plan> {
    if (plan.windowMinutes === undefined) return plan;
    const windowMinutes = Math.max(plan.windowMinutes, (lock.dueAt - lock.createdAt) / MINUTE_MS);
    const missing = await this.permits.windows([cluster], windowMinutes);
    const others = plan.findings.filter(({ code }) => !missing.some((one) => one.code === code));
    return { ...plan, windowMinutes, findings: [...others, ...missing] };
  }

  private async arbiterMaintenance({ name, arbiterId }: ClusterWithNodes, { dueAt }: RebootLock): Promise<Finding[]> {
    const now = this.clock.now();
    const to = dueAt > now ? dueAt : plus(now, OVERDUE_REBOOT_MS);
    const [window] = await this.windows.over(this.database.read, { arbiterId }, { from: now, to });
    return window ? [error('arbiter_maintenance_near', name, { from: iso(window.from) })] : [];
  }

  private draft(caller: Caller, cluster: ClusterWithNodes, asked: NewLock): RebootLock {
    const node = namedNode(cluster, asked.node, 'node');
    const now = this.clock.now();
    return {
      id: caller.newResourceId ?? randomUUIDv7(),
      customerId: cluster.customerId,
      clusterId: cluster.id,
      heldClusterId: cluster.id,
      nodeId: node.id,
      nodeName: node.name ?? node.address,
      state: 'draining',
      askedBy: partyOf(caller),
      owner: asked.owner ?? null,
      reboots: asked.reboots,
      mayStop: asked.mayStop,
      jobId: randomUUIDv7(),
      drain: null,
      failure: [],
      findings: [],
      isBroken: false,
      version: 1,
      createdAt: now,
      grantedAt: null,
      dueAt: plus(now, asked.minutes * MINUTE_MS),
      endedAt: null,
    };
  }
}
