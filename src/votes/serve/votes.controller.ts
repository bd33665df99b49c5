import { Controller, Get, Query } from '@nestjs/common';
import type { z } from 'zod';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { withIsoTimes } from '../../kernel/iso-times.ts';
import { Database } from '../../platform/database/database.ts';
import { mapPage } from '../../platform/database/page.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { type Caller } from '../../kernel/caller.ts';
import { pageRequest, presentPage } from '../../platform/http/schemas.ts';
import { ClusterEventsStore } from '../store/events/cluster-events.store.ts';
import { historyQuery, historySchema, outageQuery, outagesSchema, presentTransition } from './votes.schema.ts';
import { VotesStore } from '../store/votes.store.ts';

@Controller('v1/clusters/:id')
export class VotesController {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly votes: VotesStore,
    private readonly events: ClusterEventsStore,
  ) {}

  @Get('vote-history')
  @Operation(
    'votes.history',
    'List the changes of a vote',
    'Time in which Umpire was not watching appears as `unknown`, until the journals of the nodes tell what happened.',
  )
  @Requires('read')
  @Answers(200, 'The changes of the vote state with their reasons, newest first.', historySchema)
  async history(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Query({ schema: historyQuery }) query: z.output<typeof historyQuery>,
  ) {
    await this.clusters.require(this.database.read, caller.scope, id);
    const filter = { ...query, asSeen: query.asSeen === 'true' };
    const page = await this.votes.transitions(this.database.read, caller.scope, id, filter, pageRequest(query));
    return presentPage(mapPage(page, presentTransition));
  }

  @Get('outages')
  @Operation('votes.outages', 'List when nodes were down', 'A node that Umpire merely cannot reach is not down.')
  @Requires('read')
  @Answers(200, 'The times in which a node was out of the cluster, newest first.', outagesSchema)
  async outagesOf(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Query({ schema: outageQuery }) query: z.output<typeof outageQuery>,
  ) {
    await this.clusters.require(this.database.read, caller.scope, id);
    const filter = { ...query, clusterId: id, kind: 'node_down' } as const;
    const page = await this.events.page(this.database.read, caller.scope, filter, pageRequest(query));
    return presentPage(mapPage(page, (outage) => withIsoTimes(outage, 'from', 'to')));
  }
}
