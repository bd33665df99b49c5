import { Controller, Get, Headers, Query, Res } from '@nestjs/common';
import { ApiHeader } from '@nestjs/swagger';
import type { Response } from 'express';
import { AdviceInterceptor } from '../changes/advice/advice.interceptor.ts';
import { NamesInterceptor } from '../names/names.interceptor.ts';
import type { Caller } from '../kernel/caller.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Operation, Requires, Streams, TheCaller } from '../platform/http/decorators.ts';
import { EventStreams, type ServerEvent } from '../platform/http/event-stream.ts';
import { clusterPageSchema, clusterQuery, fieldSchema, type ClusterQuery } from './cluster-list.schema.ts';
import { eventQuery, eventSchema, type EventQuery } from './events.schema.ts';
import { FollowChanges, type LiveChange } from './follow-changes.ts';
import { ListClusters } from './list-clusters.ts';
import { hitsSchema, searchQuery, type SearchQuery } from './search.schema.ts';
import { SearchStore } from './search.store.ts';
import { narrowed } from '../kernel/scope.ts';

@Controller('v1')
@Requires('read')
export class OverviewController {
  constructor(
    private readonly database: Database,
    private readonly clusters: ListClusters,
    private readonly search: SearchStore,
    private readonly changes: FollowChanges,
    private readonly names: NamesInterceptor,
    private readonly advice: AdviceInterceptor,
    private readonly streams: EventStreams,
  ) {}

  @Get('clusters')
  @Operation(
    'clusters.list',
    'List clusters with their votes',
    'To see what needs attention, ask for `state=not-ok&sort=trouble`.',
  )
  @Answers(200, 'The clusters, by default newest first.', clusterPageSchema)
  list(@TheCaller() { scope }: Caller, @Query({ schema: clusterQuery }) query: ClusterQuery) {
    return this.clusters.page(scope, query);
  }

  @Get('fleet/field')
  @Operation('fleet.field', 'Get the fleet as a picture', 'Names only the clusters with a problem, so it stays small.')
  @Answers(200, 'The onboarded clusters of each arbiter.', fieldSchema)
  field(@TheCaller() { scope }: Caller) {
    return this.clusters.field(scope);
  }

  @Get('search')
  @Operation('search.find', 'Find a cluster, customer or arbiter', 'Ignores letter case and accents.')
  @Answers(200, 'At most 20 matches, exact ones first.', hitsSchema)
  async find(@TheCaller() { scope }: Caller, @Query({ schema: searchQuery }) query: SearchQuery) {
    const visible = narrowed(scope, query.customerId);
    return { items: visible ? await this.search.find(this.database.read, visible, query) : [] };
  }

  @Get('events')
  @Operation(
    'events.follow',
    'Follow everything that changes',
    'Each event has the whole thing as it is now, and may arrive twice. A new stream begins with `resync`: read your lists after that, and you miss nothing.',
  )
  @ApiHeader({ name: 'last-event-id', required: false, description: 'The id of the last event that you received.' })
  @Streams('Server-sent events, until the token expires. Resumes after Last-Event-ID.', eventSchema)
  events(
    @TheCaller() caller: Caller,
    @Query({ schema: eventQuery }) query: EventQuery,
    @Headers('last-event-id') lastEventId: string | undefined,
    @Res() response: Response,
  ) {
    return this.streams.send(caller, response, (signal) =>
      this.checked(caller, this.changes.run(caller, query, lastEventId, signal)),
    );
  }

  /** Does for each event what the interceptors do for an answer. */
  private async *checked({ scope }: Caller, changes: AsyncIterable<LiveChange>): AsyncGenerator<ServerEvent> {
    for await (const { id, ...change } of changes)
      if (change.event === undefined) yield { id };
      else yield { id, ...(await this.advice.fill(scope, await this.names.fill(scope, eventSchema.parse(change)))) };
  }
}
