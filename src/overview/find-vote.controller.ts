import { Controller, Get, Query } from '@nestjs/common';
import { DiagnoseVote } from '../diagnosis/diagnose-vote.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { exactHits } from '../kernel/exact-hits.ts';
import { notFound } from '../kernel/refusal.ts';
import { Clock } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { AnnouncedStore } from '../reports/fleet/announced.store.ts';
import { checkOfVote } from './monitoring/rules/check.ts';
import { foundVoteSchema, voteQuery, type VoteQuery } from './search.schema.ts';
import { SearchStore } from './search.store.ts';

@Controller('v1')
export class FindVoteController {
  constructor(
    private readonly database: Database,
    private readonly search: SearchStore,
    private readonly clusters: ClustersStore,
    private readonly votes: DiagnoseVote,
    private readonly announced: AnnouncedStore,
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
}
