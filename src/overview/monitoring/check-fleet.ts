import { Injectable } from '@nestjs/common';
import { Assess } from '../../diagnosis/assess.ts';
import { presentDiagnosis } from '../../diagnosis/diagnosis.schema.ts';
import { voteNow } from '../../diagnosis/stored-vote.ts';
import { Readiness } from '../../health/readiness.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { chunksOf } from '../../kernel/chunks.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Clock, type Instant } from '../../kernel/time.ts';
import { EventLoopYielder } from '../../platform/clock/event-loop-yielder.ts';
import { Database } from '../../platform/database/database.ts';
import { AnnouncedStore } from '../../reports/fleet/announced.store.ts';
import { OpenIncidents } from '../../reports/fleet/open-incidents.ts';
import { presentVoteSummary } from '../cluster-list.schema.ts';
import { ClusterListStore, type ClusterState } from '../cluster-list.store.ts';
import type { ChecksQuery } from './checks.schema.ts';
import { checkOfFleet, checkOfVote, otherIncidents, type CheckedVote } from './rules/check.ts';

/** What monitoring systems show for each cluster, and for all together. No host is contacted. */
@Injectable()
export class CheckFleet {
  constructor(
    private readonly database: Database,
    private readonly list: ClusterListStore,
    private readonly clusters: ClustersStore,
    private readonly assess: Assess,
    private readonly announced: AnnouncedStore,
    private readonly incidents: OpenIncidents,
    private readonly readiness: Readiness,
    private readonly clock: Clock,
  ) {}

  async run(scope: Scope, query: ChecksQuery) {
    const { votesOnly: _, state, ...selection } = query;
    const session = this.database.read;
    const now = this.clock.now();
    const onboarded = { ...selection, state: 'onboarded' } as const;
    const listed = await this.list.states(session, scope, now, state ? { ...selection, state } : onboarded);
    const total = state ? await this.list.count(session, scope, onboarded, now) : listed.length;
    const announced = await this.announced.clusters(session, scope, now);
    const items = [];
    const yielder = new EventLoopYielder();
    for (const some of chunksOf(listed)) {
      await yielder.yieldIfDue();
      items.push(...(await this.checksOf(scope, some, announced, now)));
    }
    return { ...checkOfFleet(items, total, await this.otherTrouble(scope, query, items, now)), total, items };
  }

  private async checksOf(scope: Scope, listed: readonly ClusterState[], announced: ReadonlySet<string>, now: Instant) {
    const session = this.database.read;
    const ids = listed.map(({ id }) => id);
    const stored = await this.list.votesOf(session, ids);
    const voteOf = (id: string) => voteNow(stored.get(id), now);
    const unwellIds = ids.filter((id) => voteOf(id).state !== 'ok');
    const unwell = await this.clusters.findAll(session, scope, unwellIds);
    const assessments = await this.assess.clusters(unwell.map((cluster) => ({ cluster, vote: voteOf(cluster.id) })));
    return listed.map(({ id: clusterId, name: clusterName, customerId }) => {
      const vote = {
        ...presentVoteSummary(stored.get(clusterId), now),
        diagnosis: presentDiagnosis(assessments.get(clusterId), scope),
        isAnnounced: announced.has(clusterId),
      };
      const check = checkOfVote(vote);
      const next = check.status === 'ok' ? null : (vote.diagnosis?.next ?? null);
      return { clusterId, clusterName, customerId, ...vote, ...check, next };
    });
  }

  /** A service that cannot raise an alarm opens no incident about that. */
  private async otherTrouble(scope: Scope, query: ChecksQuery, votes: readonly CheckedVote[], now: Instant) {
    const { customerId, arbiterId } = query;
    const isSelection = customerId !== undefined || arbiterId !== undefined;
    const votesOnly = query.votesOnly === 'true';
    if (votesOnly && isSelection) return [];
    const failures = isSelection ? [] : await this.readiness.failures();
    if (failures.length > 0) return failures.map(({ message }) => `Umpire is not ready. ${message}`);
    const incidents = await this.incidents.all(this.database.read, scope, now, { customerId, arbiterId });
    return otherIncidents(incidents, votes, votesOnly);
  }
}
