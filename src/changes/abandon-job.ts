import { Injectable } from '@nestjs/common';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import { IssueCertificate } from '../certificates/issue-certificate.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Actor } from '../kernel/actor.ts';
import type { Finding } from '../kernel/finding.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import type { Transaction } from '../platform/database/database.ts';
import { JobTools } from './job-tools.ts';
import type { Job } from './job.entity.ts';
import { presentJob } from './jobs.schema.ts';
import { abandoned } from './rules/jobs/frozen.ts';

/** Ends jobs that can be neither continued nor undone, because their hosts are not what their journal describes. No host is touched. */
@Injectable()
export class AbandonJob {
  constructor(
    private readonly tools: JobTools,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly store: CertificatesStore,
    private readonly certificates: IssueCertificate,
  ) {}

  async run(tx: Transaction, actor: Actor, open: Job, finding: Finding): Promise<void> {
    const { jobs, audit, clock } = this.tools;
    const { id: jobId, kind: jobKind, clusterId, instanceId, customerId, version } = open;
    const at = clock.now();
    const job: Job = { ...open, state: 'cancelled', finding, endedAt: at, version: version + 1 };
    await jobs.updateJob(tx, job);
    await jobs.appendEvent(tx, { jobId, at, kind: 'job', data: presentJob(job, await jobs.stepsOf(tx, jobId)) });
    if (clusterId !== null) await this.clusters.release(tx, clusterId, jobId);
    else if (instanceId !== null) await this.arbiters.release(tx, instanceId, jobId);
    await audit.record(tx, actor, customerId, { kind: 'job.cancelled', data: { jobId, jobKind } });
  }

  /** Also discards the certificates that the job has not recorded as installed. */
  async withCertificates(tx: Transaction, actor: Actor, open: Job, finding: Finding): Promise<void> {
    await this.run(tx, actor, open, finding);
    for (const certificate of await this.store.allOfJob(tx, EVERYTHING, open.id))
      if (certificate.state === 'reserved' || certificate.state === 'issued')
        await this.certificates.drop(tx, certificate);
  }

  /** The frozen jobs about the instances of an arbiter whose host was replaced. */
  async ofLostHost(tx: Transaction, actor: Actor, arbiterId: string): Promise<void> {
    for (const job of await this.tools.jobs.open(tx))
      if (job.state === 'frozen' && job.clusterId === null && job.arbiterId === arbiterId)
        await this.withCertificates(tx, actor, job, abandoned(job.kind, job.id));
  }
}
