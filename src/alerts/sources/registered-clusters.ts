import { Injectable } from '@nestjs/common';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { EvaluateVotes } from '../../votes/evaluate/evaluate-votes.ts';
import { WatchRegistered } from '../../votes/watch/watch-registered.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import { AlertsStore } from '../alerts.store.ts';
import { HA_RULES, haSymptoms } from '../rules/ha-symptoms.ts';
import type { AlertSubject } from '../rules/symptom.ts';
import { TWO_VOTE_RULES, twoVoteSymptoms } from '../rules/two-vote-symptoms.ts';
import { WatchedStore } from '../watched.store.ts';

/** Clusters without a stored vote, such as one with another tool's device. They only get the alerts about two votes and HA. */
@Injectable()
export class RegisteredClustersSource implements AlertSource {
  readonly everyMs = 2 * SECOND_MS;
  readonly rules = [...TWO_VOTE_RULES, ...HA_RULES];

  constructor(
    private readonly watched: WatchedStore,
    private readonly alerts: AlertsStore,
    private readonly clusters: ClustersStore,
    private readonly registered: WatchRegistered,
    private readonly judge: EvaluateVotes,
  ) {}

  async due(session: Session): Promise<readonly AlertSubject[]> {
    const withAlerts = await this.alerts.withAlerts(session, this.rules);
    const ids = new Set([...this.registered.takeNewlyRead(), ...withAlerts.map(({ id }) => id)]);
    return this.watched.unwatched(
      session,
      [...ids].map((id) => ({ kind: 'cluster', id })),
    );
  }

  async statusOf(session: Session, { id }: AlertSubject, now: Instant): Promise<SubjectStatus | null> {
    const cluster = await this.clusters.find(session, EVERYTHING, id);
    if (cluster?.state !== 'registered') return null;
    const evidence = await this.judge.asFound(cluster);
    // It has not been read since its off-boarding.
    if (evidence.nodes.length === 0) return null;
    const { customerId, arbiterId, name: clusterName } = cluster;
    const vote = await this.judge.stateOf(cluster, evidence);
    const found = { ...vote, clusterName, judgedAt: now, isRegistered: true };
    const symptoms = [...twoVoteSymptoms(found), ...haSymptoms(found)];
    return { customerId, clusterId: id, arbiterId, jobId: null, symptoms };
  }
}
