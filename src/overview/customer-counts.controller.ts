import { Controller, Get, Query } from '@nestjs/common';
import { z } from 'zod';
import type { Caller } from '../kernel/caller.ts';
import { Answers, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { idList, resource, uuid } from '../platform/http/schemas.ts';
import { state } from '../votes/serve/votes.schema.ts';
import { ListClusters } from './list-clusters.ts';

const countsQuery = z.strictObject({ customerIds: idList });

const countsSchema = resource('ClusterCounts', {
  items: z.array(
    z.object({
      customerId: uuid,
      state: z.enum([...state.options, 'registered']).describe('`registered`: not onboarded.'),
      clusters: z.int(),
    }),
  ),
});

@Controller('v1/fleet/customers')
export class CustomerCountsController {
  constructor(private readonly clusters: ListClusters) {}

  @Get()
  @Operation(
    'fleet.customers',
    'Count the clusters of several customers',
    'A state in which a customer has no cluster is left out.',
  )
  @Requires('read')
  @Answers(200, 'How many clusters each customer has in each state, the most urgent state first.', countsSchema)
  async counts(
    @TheCaller() { scope }: Caller,
    @Query({ schema: countsQuery }) { customerIds }: z.output<typeof countsQuery>,
  ) {
    return { items: await this.clusters.countsOf(scope, customerIds) };
  }
}
