import { Controller, Get, Query } from '@nestjs/common';
import type { z } from 'zod';
import type { Caller } from '../../../kernel/caller.ts';
import { Database } from '../../../platform/database/database.ts';
import { mapPage } from '../../../platform/database/page.ts';
import { Answers, Operation, Requires, TheCaller } from '../../../platform/http/decorators.ts';
import { pageRequest, presentPage } from '../../../platform/http/schemas.ts';
import { ClusterEventsStore } from '../../store/events/cluster-events.store.ts';
import { clusterEventPageSchema, clusterEventQuery, presentClusterEvent } from './cluster-events.schema.ts';

@Controller('v1/cluster-events')
export class ClusterEventsController {
  constructor(
    private readonly database: Database,
    private readonly events: ClusterEventsStore,
  ) {}

  @Get()
  @Operation(
    'clusterEvents.list',
    'List what happened to clusters',
    'Each loss of quorum, absent node and absence of the arbiter’s vote, also from times in which Umpire could not see the cluster.',
  )
  @Requires('read')
  @Answers(200, 'The events. The latest to begin comes first.', clusterEventPageSchema)
  async list(
    @TheCaller() { scope }: Caller,
    @Query({ schema: clusterEventQuery }) query: z.output<typeof clusterEventQuery>,
  ) {
    const filter = { ...query, withSplitBrains: query.withSplitBrains === 'true' };
    const page = await this.events.page(this.database.read, scope, filter, pageRequest(query));
    return presentPage(mapPage(page, presentClusterEvent));
  }
}
