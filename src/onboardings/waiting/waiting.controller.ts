import { Controller, Get, Post, Query } from '@nestjs/common';
import { z } from 'zod';
import type { Caller } from '../../kernel/caller.ts';
import { narrowed } from '../../kernel/scope.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { iso } from '../../kernel/time.ts';
import { findingSchema, resource, time, uuid } from '../../platform/http/schemas.ts';
import { ReadWaitingHosts } from './read-waiting-hosts.ts';
import { WaitingClusters, type WaitingCluster } from './waiting-clusters.ts';
import { WAITING_STATES } from './rules/state.ts';
import { by } from '../../platform/http/filters.ts';
import { matching } from '../../kernel/list-filter.ts';

const state = z
  .enum(WAITING_STATES)
  .describe(
    [
      '`reading`: Umpire has not asked the host yet.',
      '`incomplete`: a node has not connected.',
      '`held`: it conflicts with another cluster, and is never approved with the others.',
      '`blocked`: a host cannot be read, or the last plan or job has failed.',
      '`ready`: it waits for a person. `running`: its job runs.',
    ].join(' '),
  );

const waitingQuery = z.strictObject({ ...by.customer, ...by.cluster, ...by.name, ...by.state(state) });

const waitingNode = resource('WaitingNode', {
  name: z.string(),
  tunnelId: uuid.nullable().describe('null if it has not connected, or its peers do not confirm it.'),
  address: z.string().nullable().describe('Its own main address, as it has reported it.'),
  outsideAddress: z.string().nullable().describe('Where it has connected from.'),
});

export const waitingCluster = resource('WaitingCluster', {
  id: uuid.describe('Give it to `onboardings.create` as `waitingClusterId`.'),
  customerId: uuid,
  name: z.string().nullable().describe('As its hosts report it; null until one has been read.'),
  state,
  canOnboard: z.boolean().describe('Whether `onboardings.create` accepts it now.'),
  nodes: z.array(waitingNode),
  findings: z.array(findingSchema),
  clusterId: uuid.nullable().describe('Set once an onboarding has registered it for its plan.'),
  expiresAt: time.describe('When its hosts are dropped, unless it has been approved.'),
});

const waitingListSchema = z.object({ items: z.array(waitingCluster) }).meta({ id: 'WaitingClusters' });

export const presentWaiting = ({ members, hosts: _, expiresAt, ...rest }: WaitingCluster) => ({
  ...rest,
  nodes: members.map(({ name, host }) => ({
    name,
    tunnelId: host?.id ?? null,
    address: host?.address ?? null,
    outsideAddress: host?.outsideAddress ?? null,
  })),
  expiresAt: iso(expiresAt),
});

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
    return { items: visible ? (await this.waiting.all(visible)).filter(matching(query)).map(presentWaiting) : [] };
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
