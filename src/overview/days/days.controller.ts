import { Controller, Get, Query } from '@nestjs/common';
import { z } from 'zod';
import type { Caller } from '../../kernel/caller.ts';
import { notFound } from '../../kernel/refusal.ts';
import { Clock, DAY_MS, iso, plus } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { idList, resource, time, uuid } from '../../platform/http/schemas.ts';
import { state } from '../../votes/serve/votes.schema.ts';
import { DaysStore } from './days.store.ts';
import { DAYS } from './rules/worst-days.ts';

const daysQuery = z.strictObject({ clusterIds: idList });

const daysSchema = resource('FleetDays', {
  from: time.describe('When the first day began. The last one ends now.'),
  clusters: z.array(
    z.object({
      id: uuid,
      days: z
        .array(z.enum(state.options).nullable())
        .describe('Oldest first; null before the history of the cluster begins.'),
    }),
  ),
});

@Controller('v1/fleet/days')
export class DaysController {
  constructor(
    private readonly database: Database,
    private readonly days: DaysStore,
    private readonly clock: Clock,
  ) {}

  @Get()
  @Operation(
    'fleet.days',
    'Get the last 30 days of several clusters',
    'For the changes of one cluster, use `votes.history`.',
  )
  @Requires('read')
  @Answers(200, 'The worst state of each cluster on each day.', daysSchema)
  async worst(
    @TheCaller() { scope }: Caller,
    @Query({ schema: daysQuery }) { clusterIds }: z.output<typeof daysQuery>,
  ) {
    const from = plus(this.clock.now(), 1 - DAYS * DAY_MS);
    const clusters = await this.days.worst(this.database.read, scope, clusterIds, from);
    if (clusters.length < new Set(clusterIds).size) throw notFound('cluster');
    return { from: iso(from), clusters };
  }
}
