import { Injectable } from '@nestjs/common';
import { WatchAlerts } from '../alerts/watch-alerts.ts';
import { KEYS } from '../diagnosis/rules/cause.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { MINUTE_MS, plus, type Instant } from '../kernel/time.ts';
import type { Session } from '../platform/database/database.ts';
import type { AlertSource, SubjectStatus } from '../alerts/alert-source.ts';
import { AlertsStore } from '../alerts/alerts.store.ts';
import type { Incident } from './incident.entity.ts';
import { IncidentsStore } from './incidents.store.ts';
import { BREAKS_PERIOD_MS, hasFrequentBreaks, breakSymptom } from './rules/frequent-breaks.ts';
import type { AlertRuleName } from '../alerts/rules/rule.ts';
import type { AlertSubject, Symptom } from '../alerts/rules/symptom.ts';

const subjectOf = ({ clusterId, arbiterId }: Incident): AlertSubject =>
  clusterId === null ? { kind: 'arbiter', id: arbiterId ?? '' } : { kind: 'cluster', id: clusterId };

/** Clusters and arbiters whose incidents keep ending within their grace period. */
@Injectable()
export class BreaksSource implements AlertSource {
  readonly everyMs = MINUTE_MS;
  readonly rules: readonly AlertRuleName[] = ['frequent_breaks'];

  constructor(
    private readonly incidents: IncidentsStore,
    private readonly alerts: AlertsStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    watcher: WatchAlerts,
  ) {
    watcher.watch(this);
  }

  async due(session: Session, now: Instant): Promise<readonly AlertSubject[]> {
    const silent = await this.incidents.silentSince(session, plus(now, -BREAKS_PERIOD_MS), null);
    const frequent = [...Map.groupBy(silent, ({ key }) => key).values()].filter((all) => hasFrequentBreaks(all, now));
    return this.alerts.withAlerts(session, this.rules, frequent.flat().map(subjectOf));
  }

  async statusOf(session: Session, { kind, id }: AlertSubject, now: Instant): Promise<SubjectStatus | null> {
    const symptomsOf = async (key: string, owner: string): Promise<Symptom[]> => {
      const silent = await this.incidents.silentSince(session, plus(now, -BREAKS_PERIOD_MS), key);
      return [breakSymptom(owner, hasFrequentBreaks(silent, now), now)];
    };
    if (kind === 'arbiter') {
      const arbiter = await this.arbiters.find(session, EVERYTHING, id);
      if (!arbiter) return null;
      const symptoms = await symptomsOf(KEYS.arbiter(id), `Arbiter ${arbiter.name}`);
      return { customerId: null, clusterId: null, arbiterId: id, jobId: null, symptoms };
    }
    const cluster = await this.clusters.find(session, EVERYTHING, id);
    if (cluster?.state !== 'onboarded') return null;
    const { customerId, arbiterId, name } = cluster;
    const symptoms = await symptomsOf(KEYS.cluster(id), `Cluster ${name}`);
    return { customerId, clusterId: id, arbiterId, jobId: null, symptoms };
  }
}
