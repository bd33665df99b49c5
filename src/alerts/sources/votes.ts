import { Injectable } from '@nestjs/common';
import { RefusedClients } from '../../certificates/refused-clients.ts';
import { ClustersStore, type ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { subjectsOf } from '../../inventory/clusters/rules/node-subject.ts';
import { excused, isExcused, onlyCulpritOf } from '../rules/excuses.ts';
import { HA_RULES, haSymptoms } from '../rules/ha-symptoms.ts';
import { lineSymptom } from '../rules/line-symptoms.ts';
import { forcedVoteSymptom, outputSymptom } from '../rules/node-symptoms.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import type { AlertSubject } from '../rules/symptom.ts';
import { TWO_VOTE_RULES } from '../rules/two-vote-symptoms.ts';
import { voteSymptoms } from '../rules/vote-symptoms.ts';
import { plus, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { evaluateLines } from '../../votes/rules/lines/line.ts';
import { NewestViews } from '../../votes/store/newest-views.ts';
import { VoteStateRow } from '../../votes/store/vote.entity.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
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
    const status = {
      customerId,
      clusterId: id,
      arbiterId,
      jobId: null,
      symptoms: [
        ...voteSymptoms({ ...row, clusterName, wasUnknown, isUnread }),
        ...haSymptoms({ ...row, clusterName }),
        forcedVoteSymptom({ ...row, clusterName }),
        lineSymptom(lines, now),
        outputSymptom({ ...row, clusterName }),
      ],
    };
    if (row.state !== 'at-risk' || !isExcused(row, await this.isWorkedOn(session, cluster, row), now))
      return isUnread ? { ...status, recheckAt } : status;
    return { ...status, symptoms: status.symptoms.map(excused), recheckAt };
  }

  /** No job runs between a revocation that has cut a node off and the rotation that brings it back. */
  private async isWorkedOn(session: Session, cluster: ClusterWithNodes, vote: VoteStateRow): Promise<boolean> {
    if (await this.watched.isJobRunningOn(session, cluster)) return true;
    const culprit = onlyCulpritOf(vote);
    const refused = culprit === undefined ? [] : await this.refused.of(session, [cluster]);
    return refused.some((node) => node.isBeingReplaced && subjectsOf(cluster.nodes).get(node.hostId) === culprit);
  }
}
