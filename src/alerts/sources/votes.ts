import { Injectable } from '@nestjs/common';
import { RefusedClients } from '../../certificates/refused-clients.ts';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { subjectsOf } from '../../inventory/clusters/rules/node-subject.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { plus, SECOND_MS, MINUTE_MS, type Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { EvaluateVotes } from '../../votes/evaluate/evaluate-votes.ts';
import { evaluateLines } from '../../votes/rules/lines/line.ts';
import { NewestViews } from '../../votes/store/newest-views.ts';
import { VoteStateRow, InstanceStateRow } from '../../votes/store/vote.entity.ts';
import { VotesStore } from '../../votes/store/votes.store.ts';
import { WatchRegistered } from '../../votes/watch/watch-registered.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import { AlertsStore } from '../alerts.store.ts';
import { HA_RULES, haSymptoms, lineSymptom, forcedVoteSymptom, outputSymptom } from '../rules/cluster-symptoms.ts';
import { excused, isExcused, onlyCulpritOf } from '../rules/excuses.ts';
import { instanceSymptoms } from '../rules/instance-symptoms.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import type { AlertSubject } from '../rules/symptom.ts';
import { TWO_VOTE_RULES, twoVoteSymptoms, voteSymptoms } from '../rules/vote-symptoms.ts';
import { WatchedStore } from '../watched.store.ts';

/** Neither the end of a job nor an unchanged reading makes a cluster due. */
const RECHECK_MS = 5 * SECOND_MS;

/** The vote of each onboarded cluster. */
@Injectable()
export class VotesSource implements AlertSource {
  readonly everyMs = 2 * SECOND_MS;
  readonly rules: readonly AlertRuleName[] = [
    ...TWO_VOTE_RULES,
    ...HA_RULES,
    ...(['vote_lost', 'vote_absent', 'next_failure_fatal', 'vote_at_risk', 'vote_unknown'] as const),
    ...(['imposter', 'membership_differs', 'bad_line', 'votes_overridden', 'node_output_excessive'] as const),
  ];

  readonly schedule;

  constructor(
    private readonly watched: WatchedStore,
    private readonly clusters: ClustersStore,
    private readonly refused: RefusedClients,
    private readonly views: NewestViews,
  ) {
    this.schedule = watched.scheduleOf('vote_states', 'cluster_id');
  }

  async due(session: Session, now: Instant, limit: number): Promise<readonly AlertSubject[]> {
    const rows = await this.watched.due(session, VoteStateRow, now, limit);
    return rows.map(({ clusterId: id }) => ({ kind: 'cluster', id }));
  }

  async statusOf(session: Session, { id }: AlertSubject, now: Instant): Promise<SubjectStatus | null> {
    const row = await this.watched.vote(session, id);
    const cluster = row && (await this.clusters.find(session, EVERYTHING, id));
    if (!row || cluster?.state !== 'onboarded') return null;
    const { customerId, arbiterId, name: clusterName } = cluster;
    const lines = { clusterName, extent: row.lines?.extent ?? 'node', lines: evaluateLines(cluster.nodes, row.lines) };
    const wasUnknown = row.state === 'lost' && (await this.watched.stateBefore(session, id)) === 'unknown';
    const isUnread = ['lost', 'unknown'].includes(row.state) && (await this.views.hasOldView(cluster.nodes));
    const recheckAt = plus(now, RECHECK_MS);
    const vote = { ...row, clusterName, wasUnknown, isUnread };
    const symptoms = [
      ...voteSymptoms(vote),
      ...haSymptoms(vote),
      forcedVoteSymptom(vote),
      lineSymptom(lines, now),
      outputSymptom(vote),
    ];
    const status = { customerId, clusterId: id, arbiterId, jobId: null, symptoms };
    if (row.state !== 'at-risk' || !isExcused(row, await this.isWorkedOn(session, cluster, row), now))
      return isUnread ? { ...status, recheckAt } : status;
    return { ...status, symptoms: symptoms.map(excused), recheckAt };
  }

  /** No job runs between a revocation that has cut a node off and the rotation that brings it back. */
  private async isWorkedOn(session: Session, cluster: ClusterWithNodes, vote: VoteStateRow): Promise<boolean> {
    if (await this.watched.isJobRunningOn(session, cluster)) return true;
    const culprit = onlyCulpritOf(vote);
    const refused = culprit === undefined ? [] : await this.refused.of(session, [cluster]);
    return refused.some((node) => node.isBeingReplaced && subjectsOf(cluster.nodes).get(node.hostId) === culprit);
  }
}

/** The state of each prepared qnetd instance. */
@Injectable()
export class InstancesSource implements AlertSource {
  readonly everyMs = 2 * SECOND_MS;
  readonly rules: readonly AlertRuleName[] = ['imposter', 'arbiter_unreachable', 'arbiter_degraded'];

  readonly schedule;

  constructor(
    private readonly watched: WatchedStore,
    private readonly votes: VotesStore,
    private readonly arbiters: ArbitersStore,
  ) {
    this.schedule = watched.scheduleOf('instance_states', 'instance_id');
  }

  async due(session: Session, now: Instant, limit: number): Promise<readonly AlertSubject[]> {
    const rows = await this.watched.due(session, InstanceStateRow, now, limit);
    return rows.map(({ instanceId: id }) => ({ kind: 'instance', id }));
  }

  async statusOf(session: Session, { id }: AlertSubject): Promise<SubjectStatus | null> {
    const row = await this.votes.findInstanceState(session, id);
    const instance = row && (await this.arbiters.findInstance(session, id));
    if (!row || instance?.state !== 'prepared') return null;
    const arbiter = await this.arbiters.find(session, EVERYTHING, row.arbiterId);
    const symptoms = instanceSymptoms({
      ...row,
      condition: row.state,
      arbiterName: arbiter?.name ?? row.arbiterId,
      ownPort: instance.customerId === null ? null : instance.port,
    });
    return { customerId: null, clusterId: null, arbiterId: row.arbiterId, jobId: null, symptoms };
  }
}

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
    const subjects = [...ids].map((id): AlertSubject => ({ kind: 'cluster', id }));
    return this.watched.unwatched(session, subjects);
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
