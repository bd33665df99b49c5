import { Injectable } from '@nestjs/common';
import type { CertificateState } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { wordsFor } from '../step.ts';
import { JobTools } from '../job-tools.ts';
import { JobContext } from '../plan/job-context.ts';
import type { Job, JobStep } from '../records/job.entity.ts';
import { presentJob } from '../records/jobs.schema.ts';
import { abandoned } from '../../rules/jobs/frozen.ts';
import { givenUp, mayHaveInstalledCertificates } from '../../rules/jobs/given-up.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import type { Actor } from '../../../kernel/actor.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import type { Instant } from '../../../kernel/time.ts';
import type { Transaction } from '../../../platform/database/database.ts';
import { DependenciesStore, newDependency } from '../../../inventory/arbiters/dependencies.store.ts';

/** Ends jobs without continuing or undoing them. No host is touched. */
@Injectable()
export class AbandonJob {
  constructor(
    private readonly tools: JobTools,
    private readonly context: JobContext,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly store: CertificatesStore,
    private readonly certificates: IssueCertificate,
    private readonly dependencies: DependenciesStore,
  ) {}

  /** For a person who gives up a frozen job. Its hosts stay in use, so a certificate that one of them may present stays on record. */
  async onRequest(tx: Transaction, actor: Actor, frozen: Job, steps: readonly JobStep[]): Promise<Job> {
    const job = await this.end(tx, frozen, givenUp({ ...frozen, steps }, wordsFor));
    await this.discard(tx, job, mayHaveInstalledCertificates(steps) ? ['reserved'] : ['reserved', 'issued']);
    await this.context.release(tx, job);
    const data = { jobId: job.id, jobKind: job.kind };
    await this.tools.audit.record(tx, actor, job.customerId, { kind: 'job.abandoned', data });
    return job;
  }

  /** For a job whose hosts are no longer what its journal describes. */
  async run(tx: Transaction, actor: Actor, open: Job, finding: Finding): Promise<void> {
    const { id: jobId, kind: jobKind, clusterId, instanceId, customerId } = await this.end(tx, open, finding);
    if (clusterId !== null) await this.clusters.release(tx, clusterId, jobId);
    else if (instanceId !== null) await this.arbiters.release(tx, instanceId, jobId);
    await this.tools.audit.record(tx, actor, customerId, { kind: 'job.cancelled', data: { jobId, jobKind } });
  }

  /** Also discards the certificates that the job has not recorded as installed. */
  async withCertificates(tx: Transaction, actor: Actor, open: Job, finding: Finding): Promise<void> {
    await this.run(tx, actor, open, finding);
    await this.discard(tx, open, ['reserved', 'issued']);
  }

  /** The frozen jobs about the instances of an arbiter whose host was replaced. @param until later jobs stay */
  async ofLostHost(tx: Transaction, actor: Actor, arbiterId: string, until: Instant): Promise<void> {
    for (const job of await this.tools.jobs.open(tx))
      if (job.state === 'frozen' && job.clusterId === null && job.arbiterId === arbiterId && job.createdAt <= until)
        await this.withCertificates(tx, actor, job, abandoned(job.kind, job.id));
  }

  private async end(tx: Transaction, open: Job, finding: Finding): Promise<Job> {
    const { jobs, clock } = this.tools;
    const at = clock.now();
    const job: Job = { ...open, state: 'cancelled', finding, endedAt: at, version: open.version + 1 };
    await jobs.updateJob(tx, job);
    await this.recordUnfinishedMove(tx, job);
    const data = presentJob(job, await jobs.stepsOf(tx, job.id));
    await jobs.appendEvent(tx, { jobId: job.id, at, kind: 'job', data });
    return job;
  }

  /** An open job locks both instances of a move. If it is given up, nodes may be at either, so both stay needed until a reconcile job. */
  private async recordUnfinishedMove(tx: Transaction, { clusterId, instanceId, plan }: Job): Promise<void> {
    if (clusterId === null || instanceId === null || plan.toInstanceId === undefined) return;
    for (const id of [instanceId, plan.toInstanceId]) {
      const instance = await this.arbiters.findInstance(tx, id);
      const arbiter = instance && (await this.arbiters.find(tx, EVERYTHING, instance.arbiterId));
      if (!instance || !arbiter) continue;
      const host = { ...(await this.dependencies.machineOf(tx, arbiter)), certificateId: null };
      await this.dependencies.change(tx, clusterId, (before) => [
        ...before,
        newDependency('unfinished-move', instance, host),
      ]);
    }
  }

  private async discard(tx: Transaction, { id }: Job, states: readonly CertificateState[]): Promise<void> {
    for (const certificate of await this.store.allOfJob(tx, EVERYTHING, id))
      if (states.includes(certificate.state)) await this.certificates.drop(tx, certificate);
  }
}
