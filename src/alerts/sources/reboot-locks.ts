import { Injectable } from '@nestjs/common';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { RebootLocksStore } from '../../inventory/reboot-locks/reboot-locks.store.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import { AlertsStore } from '../alerts.store.ts';
import { lockSymptom } from '../rules/lock-symptoms.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import type { AlertSubject } from '../rules/symptom.ts';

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
