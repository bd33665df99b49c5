import { Injectable } from '@nestjs/common';
import type { Job } from '../../changes/engine/records/job.entity.ts';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { RebootLocksStore } from '../../inventory/reboot-locks/reboot-locks.store.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import { AlertsStore } from '../alerts.store.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import type { AlertSubject } from '../rules/symptom.ts';
import { jobSymptom, lockSymptom } from '../rules/work-symptoms.ts';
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

/** The clusters whose reboot lock is overdue, and those whose alert has to be resolved. */
@Injectable()
export class RebootLocksSource implements AlertSource {
  readonly everyMs = 2 * SECOND_MS;
  readonly rules: readonly AlertRuleName[] = ['lock_overdue'];

  constructor(
    private readonly locks: RebootLocksStore,
    private readonly alerts: AlertsStore,
    private readonly clusters: ClustersStore,
  ) {}

  async due(session: Session, now: Instant): Promise<readonly AlertSubject[]> {
    const overdue = (await this.locks.held(session)).filter(({ dueAt }) => dueAt <= now);
    const subjects = overdue.map(({ clusterId: id }): AlertSubject => ({ kind: 'cluster', id }));
    return this.alerts.withAlerts(session, this.rules, subjects);
  }

  async statusOf(session: Session, { id }: AlertSubject, now: Instant): Promise<SubjectStatus | null> {
    const cluster = await this.clusters.find(session, EVERYTHING, id);
    if (!cluster) return null;
    const { customerId, arbiterId, name } = cluster;
    const symptom = lockSymptom(await this.locks.heldOn(session, id), name, now);
    return { customerId, clusterId: id, arbiterId, jobId: null, symptoms: [symptom] };
  }
}
