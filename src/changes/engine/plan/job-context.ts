import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../../audit/audit.store.ts';
import type { JobKind, JobTarget } from '../job-kind.ts';
import { LastChange } from './last-change.ts';
import { InstanceOfJob } from './instance-of-job.ts';
import { ProofsStore } from '../proofs/proofs.store.ts';
import type { NewJob } from '../records/job-requests.schema.ts';
import type { Job, JobStep } from '../records/job.entity.ts';
import { presentJob } from '../records/jobs.schema.ts';
import { JobsStore } from '../records/jobs.store.ts';
import { FreezeStore } from '../../freeze/freeze.store.ts';
import { nodeOfAnother } from '../../rules/gates/one-cluster.ts';
import { jobInTheWay } from '../../rules/jobs/actions.ts';
import type { QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { DuplicatesStore } from '../../../inventory/clusters/duplicates.store.ts';
import { findFromEarlierAttempt, type Caller } from '../../../kernel/caller.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { invalid, conflict, notFound } from '../../../kernel/refusal.ts';
import { covers, EVERYTHING, type Scope } from '../../../kernel/scope.ts';
import { Database, type Session, type Transaction } from '../../../platform/database/database.ts';
import { RebootLocksStore } from '../../../inventory/reboot-locks/reboot-locks.store.ts';
import { lockHeld } from '../../../inventory/reboot-locks/rules/owner.ts';
import { VotesStore } from '../../../votes/store/votes.store.ts';

export type Write = (tx: Transaction) => Promise<unknown>;

/** Finds the target of a job within the caller's scope, and locks it for the job. */
@Injectable()
export class JobContext {
  constructor(
    private readonly database: Database,
    private readonly jobs: JobsStore,
    private readonly arbiters: ArbitersStore,
    private readonly instances: InstanceOfJob,
    private readonly clusters: ClustersStore,
    private readonly duplicates: DuplicatesStore,
    private readonly audit: AuditStore,
    private readonly freezes: FreezeStore,
    private readonly proofs: ProofsStore,
    private readonly locks: RebootLocksStore,
    private readonly votes: VotesStore,
    private readonly lastChange: LastChange,
  ) {}

  /** @throws a refusal: 409 while the service is frozen */
  async requireUnfrozen(session: Session = this.database.read): Promise<void> {
    await this.freezes.requireNone(session);
  }

  async target(caller: Caller, kind: JobKind, asked: NewJob): Promise<JobTarget> {
    const { scope } = caller;
    const about = asked.clusterId === undefined ? 'arbiter' : 'cluster';
    if (kind.about !== 'either' && kind.about !== about)
      throw invalid(error('wrong_target', `${kind.about}Id`, { kind: kind.name, about: kind.about }));
    const session = this.database.read;
    const cluster = asked.clusterId === undefined ? null : await this.clusters.find(session, scope, asked.clusterId);
    if (asked.clusterId !== undefined && !cluster) throw notFound('cluster');
    // A customer's token may use the arbiter of its own cluster, even though it cannot read that arbiter.
    const arbiterId = cluster?.arbiterId ?? asked.arbiterId;
    const arbiter = arbiterId && (await this.arbiters.find(session, cluster ? EVERYTHING : scope, arbiterId));
    if (!arbiter) throw notFound('arbiter');
    const instance = cluster
      ? await this.arbiters.findInstance(session, cluster.instanceId)
      : await this.instances.find(caller, arbiter, asked);
    if (!instance) throw notFound('qnetd');
    return { arbiter, instance, cluster, served: await this.servedBy(cluster, instance) };
  }

  /** Which reboot lock or other job is in the way, or null. */
  async busy(scope: Scope, kind: JobKind, target: JobTarget): Promise<Finding | null> {
    const { arbiter, instance, cluster } = target;
    const lock = await this.lockInTheWay(this.database.read, kind, target);
    if (lock) return lock;
    const jobId =
      cluster?.jobId ?? instance.jobId ?? (kind.name === 'prepare-arbiter' ? await this.standbyJobOf(instance) : null);
    if (jobId === null) return null;
    // A job about an arbiter belongs to no customer, so customers do not get to see its id.
    const isSeen = scope.kind === 'all' || jobId === cluster?.jobId;
    return this.inTheWay(this.database.read, isSeen ? jobId : ANOTHER, cluster?.name ?? arbiter.name);
  }

  private async inTheWay(session: Session, jobId: string | typeof ANOTHER, subject: string): Promise<Finding> {
    const job = jobId === ANOTHER ? null : await this.jobs.find(session, EVERYTHING, jobId);
    if (job) return jobInTheWay({ ...job, steps: await this.jobs.stepsOf(session, job.id) }, subject);
    return error('change_in_progress', subject, { reason: 'not-shown' });
  }

  private async requireFree(tx: Transaction, jobId: string | typeof ANOTHER | null, subject: string): Promise<void> {
    if (jobId !== null) throw conflict(await this.inTheWay(tx, jobId, subject));
  }

  /** While a node may be rebooted at any moment, no other job changes its cluster or its qnetd (invariant 55). */
  private async lockInTheWay(
    session: Session,
    kind: JobKind,
    { arbiter, instance, cluster }: JobTarget,
  ): Promise<Finding | null> {
    if (!kind.changes || kind.rebootLock) return null;
    if (cluster) {
      const lock = await this.locks.heldOn(session, cluster.id);
      return lock && lockHeld(lock);
    }
    if ((await this.locks.heldAt(session, instance.id)).length === 0) return null;
    // A lock must not delay the replacement of a qnetd that is gone.
    const isGone = (await this.votes.findInstanceState(session, instance.id))?.clients === null;
    return isGone && kind.name === 'prepare-arbiter' ? null : error('lock_at_qnetd', arbiter.name);
  }

  /** Call it after the job has occupied its target. A lock is stored together with a job, so none can come in between. */
  private async requireRoom(tx: Transaction, kind: JobKind, target: JobTarget, jobId: string): Promise<void> {
    const obstacle = await this.lockInTheWay(tx, kind, target);
    if (obstacle) throw conflict(obstacle);
    if (kind.rebootLock !== 'needs' || !target.cluster) return;
    const lock = await this.locks.heldOn(tx, target.cluster.id);
    if (lock?.jobId !== jobId) throw conflict(error('lock_missing', target.cluster.name));
  }

  /** Why a record that is not onboarded must not change its hosts: they have their vote through another record (invariant 33). */
  async hostsOfOthers(scope: Scope, { cluster }: JobTarget): Promise<Finding[]> {
    if (!cluster || cluster.state === 'onboarded') return [];
    const shared = await this.duplicates.onboardedElsewhere(this.database.read, cluster.id);
    return shared.map((host) => nodeOfAnother(host.address, covers(scope, host.customerId) ? host : null));
  }

  /** It locks nothing, but its host may just have been promoted, and it would stop the qnetd there. */
  private async standbyJobOf({ id, arbiterId }: QnetdInstance): Promise<string | null> {
    const open = await this.jobs.open(this.database.read);
    return (
      open.find(({ kind, instanceId, state }) => kind === 'sync-standby' && instanceId === id && state !== 'frozen')
        ?.id ?? this.proofs.runningStandbyTest(this.database.read, arbiterId, id)
    );
  }

  /** The job that an earlier attempt at this request created, or null. */
  async findFromEarlierAttempt(caller: Caller): Promise<{ job: Job; steps: JobStep[] } | null> {
    const session = this.database.read;
    const job = await findFromEarlierAttempt(caller, (scope, id) => this.jobs.find(session, scope, id));
    return job && { job, steps: await this.jobs.stepsOf(session, job.id) };
  }

  /** The target of an existing job, or null if any part of it was deleted. */
  async targetOf(job: Job): Promise<JobTarget | null> {
    const session = this.database.read;
    const cluster = job.clusterId === null ? null : await this.clusters.find(session, EVERYTHING, job.clusterId);
    const arbiter = await this.arbiters.find(session, EVERYTHING, job.arbiterId);
    const instance = job.instanceId === null ? null : await this.arbiters.findInstance(session, job.instanceId);
    if (!arbiter || !instance || (job.clusterId !== null && !cluster)) return null;
    const { toArbiterId, otherHost } = job.plan;
    const nextArbiter = otherHost ?? (toArbiterId ? await this.arbiters.find(session, EVERYTHING, toArbiterId) : null);
    return { arbiter, nextArbiter, instance, cluster, served: await this.servedBy(cluster, instance) };
  }

  private servedBy(cluster: ClusterWithNodes | null, { id }: QnetdInstance): Promise<ClusterWithNodes[]> {
    return cluster ? Promise.resolve([]) : this.clusters.ofInstance(this.database.read, EVERYTHING, id);
  }

  async insert(
    caller: Caller,
    { asked, kind, target }: { readonly asked: NewJob; readonly kind: JobKind; readonly target: JobTarget },
    job: Job,
    steps: readonly JobStep[],
    transcript: Write,
    first?: Write,
  ): Promise<void> {
    await this.database.write(async (tx) => {
      await this.requireUnfrozen(tx);
      await first?.(tx);
      if (kind.changes) await this.occupy(tx, caller.scope, job, target);
      // Another job may have begun and ended while this one was planned.
      await this.lastChange.requireNoneSince(caller.scope, asked, target, tx);
      await this.requireRoom(tx, kind, target, job.id);
      await this.requireSameStandby(tx, job);
      await this.jobs.insert(tx, job, steps);
      await transcript(tx);
      await this.jobs.appendEvent(tx, { jobId: job.id, at: job.createdAt, kind: 'job', data: presentJob(job, steps) });
      await this.audit.record(tx, caller.actor, job.customerId, {
        kind: 'job.requested',
        data: { jobId: job.id, jobKind: job.kind, subjectId: job.clusterId ?? job.arbiterId, options: job.options },
      });
    });
  }

  /** A host that was promoted while the job was planned must not be parked. */
  async requireSameStandby(tx: Transaction, { kind, arbiterId, plan }: Job): Promise<void> {
    if (kind !== 'sync-standby') return;
    await this.arbiters.hold(tx, arbiterId);
    const standby = await this.arbiters.standbyOf(tx, arbiterId);
    if (standby?.address !== plan.otherHost?.address) throw conflict('change_in_progress');
  }

  /** Only one job may change a cluster at a time, and none while its qnetd instance is being changed, or vice versa. */
  private async occupy(tx: Transaction, scope: Scope, job: Job, target: JobTarget): Promise<void> {
    const { cluster } = target;
    const instanceId = target.instance.id;
    if (!cluster) {
      if (!(await this.arbiters.occupy(tx, instanceId, job.id))) await this.requireFree(tx, ANOTHER, 'this qnetd');
      // This check comes last. A job that takes a cluster locks the row of its instance first, so it is visible by the time this job has
      // that row.
      const others = await this.jobs.holdingClusters(tx);
      // A job that froze because its arbiter was lost must not keep that arbiter from being rebuilt.
      const yields = ({ state }: Job): boolean => state === 'frozen' && job.kind === 'prepare-arbiter';
      const needing = others.find((other) => instancesOf(other).includes(instanceId) && !yields(other));
      await this.requireFree(tx, needing?.id ?? null, 'a cluster of this qnetd');
      return;
    }
    for (const id of instancesOf(job)) {
      const instance = await this.arbiters.findForUse(tx, id);
      const inTheWay = instance ? instance.jobId : ANOTHER;
      await this.requireFree(tx, inTheWay !== null && scope.kind === 'customer' ? ANOTHER : inTheWay, 'its qnetd');
    }
    if (!(await this.clusters.occupy(tx, cluster, job.id))) await this.requireFree(tx, ANOTHER, 'this cluster');
  }

  async release(tx: Transaction, job: Job): Promise<void> {
    if (job.clusterId === null) await this.instances.release(tx, job);
    else await this.clusters.release(tx, job.clusterId, job.id);
  }
}

/**
 * The instances that a job about a cluster needs until it ends. A move needs both, because it may have to go back. They are sorted, so that
 * no two jobs deadlock.
 */
const instancesOf = ({ instanceId, plan: { toInstanceId } }: Job): string[] =>
  [instanceId, toInstanceId].filter((id) => typeof id === 'string').toSorted();

/** The id of the other job is unknown, or the caller may not see it. */
const ANOTHER = Symbol('another job');
