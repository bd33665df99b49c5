import { Injectable } from '@nestjs/common';
import { Assess } from '../diagnosis/assess.ts';
import { presentDiagnosis } from '../diagnosis/diagnosis.schema.ts';
import { voteNow } from '../diagnosis/stored-vote.ts';
import { presentCluster } from '../inventory/clusters/clusters.schema.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { DuplicatesStore } from '../inventory/clusters/duplicates.store.ts';
import { chunksOf } from '../kernel/chunks.ts';
import { notFound } from '../kernel/refusal.ts';
import type { Scope } from '../kernel/scope.ts';
import { Clock } from '../kernel/time.ts';
import { NamesStore } from '../names/names.store.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import { Database } from '../platform/database/database.ts';
import { AnnouncedStore } from '../reports/fleet/announced.store.ts';
import { cursorAt, placeIn, presentVoteSummary, type ClusterQuery } from './cluster-list.schema.ts';
import { ClusterListStore, type Mark } from './cluster-list.store.ts';

/** Clusters together with their last judged vote. No host is contacted. */
@Injectable()
export class ListClusters {
  constructor(
    private readonly database: Database,
    private readonly list: ClusterListStore,
    private readonly clusters: ClustersStore,
    private readonly duplicates: DuplicatesStore,
    private readonly names: NamesStore,
    private readonly assess: Assess,
    private readonly announced: AnnouncedStore,
    private readonly clock: Clock,
  ) {}

  async page(scope: Scope, query: ClusterQuery) {
    const { sort, limit } = query;
    const session = this.database.read;
    const now = this.clock.now();
    const after = placeIn(query);
    const places = await this.list.places(session, scope, query, { sort, after, limit: limit + 1, now });
    const last = places.length > limit ? places[limit - 1] : undefined;
    const ids = places.slice(0, limit).map(({ id }) => id);
    return {
      items: await this.withIds(scope, ids),
      nextCursor: last ? cursorAt(last, sort) : null,
      total: after === null ? Number(places[0]?.total ?? 0) : await this.list.count(session, scope, query, now),
    };
  }

  /** All that are at risk, lost or unknown, the most urgent first, each with the key of its diagnosis or else its id. */
  async notOk(scope: Scope): Promise<{ id: string; key: string }[]> {
    const session = this.database.read;
    const now = this.clock.now();
    const all = { sort: 'trouble', after: null, limit: Number.MAX_SAFE_INTEGER, now } as const;
    const places = await this.list.places(session, scope, { state: 'not-ok' }, all);
    const keys = [];
    const yielder = new EventLoopYielder();
    for (const ids of chunksOf(places.map(({ id }) => id))) {
      await yielder.yieldIfDue();
      const votes = await this.list.votesOf(session, ids);
      const clusters = await this.clusters.findAll(session, scope, ids);
      const assessments = await this.assess.clusters(
        clusters.map((cluster) => ({ cluster, vote: voteNow(votes.get(cluster.id), now) })),
      );
      keys.push(...ids.map((id) => ({ id, key: assessments.get(id)?.key ?? id })));
    }
    return keys;
  }

  async field(scope: Scope) {
    const marks = await this.list.field(this.database.read, scope, this.clock.now());
    const severities = await this.list.alertSeverities(this.database.read, scope);
    const present = ({ place, id, name, customer_id: customerId, vote: state }: Mark) => ({
      at: Number(place) - 1,
      id,
      name,
      customerId,
      state,
      alertSeverity: severities.get(id) ?? null,
    });
    const arbiters = [...Map.groupBy(marks, (mark) => mark.arbiter_id)].map(([arbiterId, own]) => ({
      arbiterId,
      total: Number(own.at(-1)?.place),
      notOk: own.filter(({ vote }) => vote !== 'ok').map(present),
      okWithAlert: own.filter(({ vote, id }) => vote === 'ok' && severities.has(id)).map(present),
    }));
    return { arbiters };
  }

  async countsOf(scope: Scope, customerIds: readonly string[]) {
    const names = await this.names.of(this.database.read, scope, 'customer', customerIds);
    if (customerIds.some((id) => !names.has(id))) throw notFound('customer');
    const rows = await this.list.countsOf(this.database.read, scope, customerIds, this.clock.now());
    return rows.map(({ customer_id: customerId, vote, clusters }) => ({
      customerId,
      state: vote === 'none' ? 'registered' : vote,
      clusters: Number(clusters),
    }));
  }

  /** In the order of the ids, without those that no longer exist. */
  async withIds(scope: Scope, ids: readonly string[]) {
    const session = this.database.read;
    const found = new Map((await this.clusters.findAll(session, scope, ids)).map((cluster) => [cluster.id, cluster]));
    const findingsOf = await this.duplicates.ofClusters(session, scope, ids);
    const votes = await this.list.votesOf(session, ids);
    const severities = await this.list.alertSeverities(session, scope, ids);
    const now = this.clock.now();
    const announced = await this.announced.clusters(session, scope, now);
    const onboarded = [...found.values()].filter(({ state }) => state === 'onboarded');
    const assessments = await this.assess.clusters(
      onboarded.map((cluster) => ({ cluster, vote: voteNow(votes.get(cluster.id), now) })),
    );
    const voteOf = (id: string) => ({
      ...presentVoteSummary(votes.get(id), now),
      diagnosis: presentDiagnosis(assessments.get(id), scope),
      alertSeverity: severities.get(id) ?? null,
      isAnnounced: announced.has(id),
    });
    return ids
      .flatMap((id) => found.get(id) ?? [])
      .map((cluster) => ({
        ...presentCluster(scope, cluster, findingsOf(cluster.id)),
        vote: cluster.state === 'onboarded' ? voteOf(cluster.id) : null,
      }));
  }
}
