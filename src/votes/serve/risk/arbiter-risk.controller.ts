import { Controller, Get, Query } from '@nestjs/common';
import { Clock } from '../../../kernel/time.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../../../platform/http/decorators.ts';
import { type Caller } from '../../../kernel/caller.ts';
import { clientPageSchema, clientQuery, presentClients, type ClientQuery } from './risk.schema.ts';
import { ArbiterRisk } from './arbiter-risk.ts';

@Controller('v1/arbiters/:id')
export class ArbiterRiskController {
  constructor(
    private readonly risk: ArbiterRisk,
    private readonly clock: Clock,
  ) {}

  @Get('clients')
  @Operation(
    'arbiters.clients',
    'List the nodes connected to an arbiter',
    'Includes clients of clusters that are not registered.',
  )
  @Requires('read')
  @Answers(200, 'The clients connected to qnetd when it was last read, by cluster and node id.', clientPageSchema)
  async clients(@TheCaller() caller: Caller, @Id() id: string, @Query({ schema: clientQuery }) query: ClientQuery) {
    return presentClients(await this.risk.clients(caller, id), query, this.clock.now());
  }
}
