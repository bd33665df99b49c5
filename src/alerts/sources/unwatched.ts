import { Injectable } from '@nestjs/common';
import type { AlertRuleName } from '../rules/rule.ts';
import type { AlertSubject } from '../rules/symptom.ts';
import { MINUTE_MS } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import type { AlertSource } from '../alert-source.ts';
import { AlertsStore } from '../alerts.store.ts';
import { WatchedStore } from '../watched.store.ts';
import { InstancesSource } from './instances.ts';
import { RegisteredClustersSource } from './registered-clusters.ts';
import { VotesSource } from './votes.ts';

/** Resolves the alerts of clusters and instances that are no longer monitored. They have no row that could be due. */
@Injectable()
export class UnwatchedSource implements AlertSource {
  readonly everyMs = MINUTE_MS;
  readonly rules: readonly AlertRuleName[];

  constructor(
    private readonly watched: WatchedStore,
    private readonly alerts: AlertsStore,
    votes: VotesSource,
    instances: InstancesSource,
    registered: RegisteredClustersSource,
  ) {
    this.rules = [...new Set([...votes.rules, ...instances.rules])].filter((rule) => !registered.rules.includes(rule));
  }

  async due(session: Session): Promise<readonly AlertSubject[]> {
    return this.watched.unwatched(session, await this.alerts.withAlerts(session, this.rules));
  }

  statusOf(): Promise<null> {
    return Promise.resolve(null);
  }
}
