import { Injectable } from '@nestjs/common';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { jobSymptom } from '../rules/job-symptoms.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import type { AlertSubject } from '../rules/symptom.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import type { Job } from '../../changes/engine/records/job.entity.ts';
import type { Session } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import { AlertsStore } from '../alerts.store.ts';
import { WatchedStore } from '../watched.store.ts';

/** Frozen jobs, and jobs whose alert has to be resolved. */
@Injectable()
export class JobsSource implements AlertSource {
  readonly everyMs = 2 * SECOND_MS;
  readonly rules: readonly AlertRuleName[] = ['job_frozen'];

  constructor(
    private readonly watched: WatchedStore,
    private readonly alerts: AlertsStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
  ) {}

  async due(session: Session): Promise<readonly AlertSubject[]> {
    return this.alerts.withAlerts(session, this.rules, await this.watched.frozenJobs(session));
  }

  async statusOf(session: Session, { id }: AlertSubject): Promise<SubjectStatus | null> {
    const job = await this.watched.job(session, id);
    if (!job) return null;
    const { customerId, clusterId, arbiterId, state, finding, kind: jobKind } = job;
    const since = job.endedAt ?? job.createdAt;
    const isMove = job.plan.toInstanceId !== undefined;
    const symptom = jobSymptom({ jobKind, isMove, subject: await this.nameOf(session, job), state, finding, since });
    return { customerId, clusterId, arbiterId, jobId: id, symptoms: [symptom] };
  }

  private async nameOf(session: Session, { clusterId, arbiterId }: Job): Promise<string> {
    const cluster = clusterId === null ? null : await this.clusters.find(session, EVERYTHING, clusterId);
    if (cluster) return `cluster ${cluster.name}`;
    const arbiter = await this.arbiters.find(session, EVERYTHING, arbiterId);
    return `arbiter ${arbiter?.name ?? arbiterId}`;
  }
}
