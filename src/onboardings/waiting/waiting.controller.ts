import { Controller, Get, Post, Query } from '@nestjs/common';
import type { z } from 'zod';
import type { Caller } from '../../kernel/caller.ts';
import { narrowed } from '../../kernel/scope.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { ReadWaitingHosts } from './read-waiting-hosts.ts';
import { WaitingClusters } from './waiting-clusters.ts';
import { presentWaiting, waitingListSchema, waitingQuery } from './waiting.schema.ts';

@Controller('v1/waiting-clusters')
export class WaitingController {
  constructor(
    private readonly waiting: WaitingClusters,
    private readonly readHosts: ReadWaitingHosts,
  ) {}

  @Get()
  @Operation(
    'waitingClusters.list',
    'List the clusters that wait for approval',
    'Their hosts have run the command of a reusable invitation. No host is contacted.',
  )
  @Requires('read')
  @Answers(200, 'All of them, by customer.', waitingListSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: waitingQuery }) query: z.output<typeof waitingQuery>) {
    const visible = narrowed(scope, query.customerId);
    return { items: visible ? (await this.waiting.all(visible)).map(presentWaiting) : [] };
  }

  @Post('check')
  @Operation(
    'waitingClusters.check',
    'Read the waiting hosts now',
    'Only those whose cluster is not ready. Umpire also does this by itself.',
  )
  @Requires('operate')
  @Answers(200, 'The clusters that wait. Nothing was changed on any host.', waitingListSchema)
  async check(@TheCaller() { scope }: Caller) {
    await this.readHosts.now(scope);
    return { items: (await this.waiting.all(scope)).map(presentWaiting) };
  }
}
