import { Controller, Get, Query } from '@nestjs/common';
import { z } from 'zod';
import { Assess } from '../../diagnosis/assess.ts';
import { DiagnoseVote } from '../../diagnosis/diagnose-vote.ts';
import { diagnosedVoteSchema, presentDiagnosis } from '../../diagnosis/diagnosis.schema.ts';
import { voteNow } from '../../diagnosis/stored-vote.ts';
import { Readiness } from '../../health/readiness.ts';
import { IncidentsStore } from '../../incidents/incidents.store.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import type { Caller } from '../../kernel/caller.ts';
import { chunksOf } from '../../kernel/chunks.ts';
import { exactHits } from '../../kernel/exact-hits.ts';
import { notFound } from '../../kernel/refusal.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Clock, type Instant } from '../../kernel/time.ts';
import { EventLoopYielder } from '../../platform/clock/event-loop-yielder.ts';
import { Database } from '../../platform/database/database.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { by } from '../../platform/http/filters.ts';
import { resource, uuid } from '../../platform/http/schemas.ts';
import { AnnouncedStore } from '../../reports/fleet/announced.store.ts';
import { asMonitored } from '../../reports/fleet/open-incidents.ts';
import { voteSchema } from '../../votes/serve/votes.schema.ts';
import { presentVoteSummary } from '../cluster-list.schema.ts';
import { ClusterListStore, type ClusterState } from '../cluster-list.store.ts';
import { voteQuery, type VoteQuery } from '../search.schema.ts';
import { SearchStore } from '../search.store.ts';
import { WORST_FIRST, checkOfFleet, checkOfVote, otherIncidents, type CheckedVote } from './rules/check.ts';

const checksQuery = z
  .strictObject({
    ...by.customer,
    arbiterId: uuid,
    state: z.enum(['not-ok']).describe('Leaves the clusters whose vote is ok out of `items`.'),
    votesOnly: z
      .enum(['true', 'false'])
      .describe('true: `others` ignores incidents. Without a customer or an arbiter, a full disk still counts.'),
  })
  .partial();
type ChecksQuery = z.output<typeof checksQuery>;

const checkSchema = resource('MonitoringCheck', {
  status: z
    .enum(WORST_FIRST)
    .describe('A fault that a maintenance window has announced is `ok`. A lost quorum needs one with `stopsCluster`.'),
  summary: z.string().describe('One line for people. It can contain names, so escape it.'),
});

const clusterCheckSchema = resource('ClusterCheck', {
  clusterId: uuid,
  customerId: uuid,
  ...checkSchema.shape,
  next: z.string().nullable().describe('What to do; null while the status is `ok`.'),
  ...voteSchema.pick({ state: true, votes: true, lossesSurvived: true }).shape,
});

const fleetCheckSchema = resource('FleetCheck', {
  ...checkSchema.shape,
  total: z.int().describe('How many onboarded clusters were checked.'),
  others: checkSchema.describe(
    'What no vote shows: that Umpire is not ready, and incidents such as an expired certificate, unless they are muted, within their grace period, or about guests.',
  ),
  items: z.array(clusterCheckSchema).describe('Each onboarded cluster, the most urgent first.'),
});

const foundVoteSchema = resource('FoundVote', {
  clusterId: uuid,
  customerId: uuid,
  vote: diagnosedVoteSchema,
  check: checkSchema,
});

/** What monitoring systems show for each cluster, and for all together. No host is contacted. */
@Controller('v1')
export class ChecksController {
  constructor(
    private readonly database: Database,
    private readonly list: ClusterListStore,
    private readonly clusters: ClustersStore,
    private readonly assess: Assess,
    private readonly announced: AnnouncedStore,
    private readonly incidents: IncidentsStore,
    private readonly readiness: Readiness,
    private readonly search: SearchStore,
    private readonly votes: DiagnoseVote,
    private readonly clock: Clock,
  ) {}

  @Get('search/vote')
  @Operation(
    'votes.find',
    'Get the vote of a cluster by its name',
    'For monitoring, in one request. The whole text must fit exactly one cluster. Otherwise the answer is 404, and `search.find` shows what fits.',
  )
  @Requires('read')
  @Answers(200, 'The cluster, its vote as in `votes.get`, and its check as in `fleet.check`.', foundVoteSchema)
  async find(@TheCaller() { scope }: Caller, @Query({ schema: voteQuery }) { q }: VoteQuery) {
    const [hit, ...others] = exactHits(await this.search.find(this.database.read, scope, { q, type: 'cluster' }));
    if (!hit || others.length > 0) throw notFound('cluster');
    const cluster = await this.clusters.require(this.database.read, scope, hit.id);
    const vote = await this.votes.of(scope, cluster);
    const announced =
      vote.state === 'ok' ? null : await this.announced.clusters(this.database.read, scope, this.clock.now());
    const check = checkOfVote({ ...vote, isAnnounced: announced?.has(cluster.id) ?? false });
    return { clusterId: cluster.id, customerId: cluster.customerId, vote, check };
  }

  @Get('fleet/check')
  @Operation(
    'fleet.check',
    'Check all clusters for a monitoring system',
    'A status and a sentence for each cluster, without pages. `umpire check` and the template for Zabbix show this answer.',
  )
  @Requires('read')
  @Answers(200, 'The worst status, and that of each cluster.', fleetCheckSchema)
  async check(@TheCaller() { scope }: Caller, @Query({ schema: checksQuery }) query: ChecksQuery) {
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
    const open = await this.incidents.allOpen(this.database.read, scope, { customerId, arbiterId });
    const incidents = open.map((incident) => asMonitored(incident, scope, now));
    return otherIncidents(incidents, votes, votesOnly);
  }
}
