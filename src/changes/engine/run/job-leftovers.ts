import { Injectable } from '@nestjs/common';
import type { Certificate } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { cancelTimer, type TimerInput } from '../config/cancel-timer.ts';
import { instanceIdOf } from '../job-kind.ts';
import { JobTools } from '../job-tools.ts';
import type { Job, JobStep } from '../records/job.entity.ts';
import { begunSteps } from '../../rules/jobs/frozen.ts';
import { beginningWith, isAllowed, type Plan } from '../../rules/jobs/plan.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import type { Transaction } from '../../../platform/database/database.ts';

/** The kinds that change or rely on corosync.conf. They are allowed only if the nodes agree on it. */
const ABOUT_CONFIG: readonly string[] = ['onboard', 'reconcile', 'move', 'offboard'];

/** Lets later jobs clear up after one that was given up. */
@Injectable()
export class JobLeftovers {
  constructor(
    private readonly tools: JobTools,
    private readonly certificates: CertificatesStore,
  ) {}

  /**
   * Puts steps in front of a plan that remove the restore timers which such jobs have left.
   * @param reachedIds the hosts that answered while the plan was made
   */
  async cancelTimersFirst(plan: Plan, kind: string, clusterId: string, reachedIds: readonly string[]): Promise<Plan> {
    if (!ABOUT_CONFIG.includes(kind) || !isAllowed(plan)) return plan;
    const { database, jobs } = this.tools;
    const cancelled = await jobs.cancelledIdsOf(database.read, clusterId);
    if (cancelled.length === 0) return plan;
    const steps = await jobs.stepsOfCluster(database.read, clusterId, ['guard-config', 'keep-config', 'cancel-timer']);
    const first = cancelled
      .flatMap((jobId) => timersOf(jobId, steps))
      .filter(({ hostId }) => hostId !== null && reachedIds.includes(hostId));
    // One node at a time, beginning with the one that would reload for all.
    return first.length === 0 ? plan : beginningWith(first, plan);
  }

  /** Once a host has a newer certificate, it no longer uses one that such a job may have installed there. */
  async supersedeCertificates(tx: Transaction, job: Job): Promise<void> {
    for (const made of await this.certificates.allOfJob(tx, EVERYTHING, job.id)) {
      if (made.state !== 'installed') continue;
      for (const older of await this.unrecordedBefore(tx, job, made)) {
        await this.certificates.change(tx, older.id, { state: 'superseded' });
        await this.tools.audit.record(tx, theJob(job.id), older.customerId, lifeEvent('superseded', older));
      }
    }
  }

  private async unrecordedBefore(tx: Transaction, job: Job, made: Certificate): Promise<Certificate[]> {
    if (made.clusterId !== null) {
      const unrecorded = await this.certificates.unrecordedOf(tx, EVERYTHING, made.clusterId);
      return unrecorded.filter(({ nodeId }) => nodeId === made.nodeId);
    }
    const caIds = (await this.certificates.generationsOf(tx, instanceIdOf(job))).map(({ id }) => id);
    return this.certificates.notInstalledOn(tx, made.arbiterId, caIds);
  }
}

/** A job has a `keep-config` step for each node that gets a timer. Timers are set only after `guard-config`, and gone after its undo. */
const timersOf = (jobId: string, steps: readonly JobStep[]) => {
  const own = steps.filter((step) => step.jobId === jobId);
  if (!begunSteps(own).some(({ name }) => name === 'guard-config')) return [];
  const isCancelledOn = (hostId: string): boolean =>
    steps.some((step) => step.input['jobId'] === jobId && step.hostId === hostId && step.state === 'done');
  return own.flatMap(({ name, subject, hostId, input }) =>
    name === 'keep-config' && 'change' in input && hostId !== null && !isCancelledOn(hostId)
      ? [cancelTimer(subject, hostId, { jobId, change: input['change'] as TimerInput['change'] })]
      : [],
  );
};
