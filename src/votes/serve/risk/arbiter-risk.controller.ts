import { Controller, Get, Inject, Param, Query } from '@nestjs/common';
import type { Clock } from '../../../kernel/time.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';
import { Answers, Operation, Requires, TheCaller } from '../../../platform/http/decorators.ts';
import { type Caller } from '../../../kernel/caller.ts';
import { idParam } from '../../../platform/http/schemas.ts';
import {
  clientPageSchema,
  clientQuery,
  presentClients,
  presentRestartImpact,
  restartImpactSchema,
  type ClientQuery,
} from './risk.schema.ts';
import { ArbiterRisk } from './arbiter-risk.ts';

@Controller('v1/arbiters/:id')
export class ArbiterRiskController {
  constructor(
    private readonly risk: ArbiterRisk,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  @Get('restart-impact')
  @Operation(
    'arbiters.restartImpact',
    'Ask whether an arbiter may be restarted',
    'Check this before each reboot. A cluster whose state is unknown counts as unsafe.',
  )
  @Requires('read')
  @Answers(200, 'Which clusters would lose quorum if qnetd stopped now.', restartImpactSchema)
  async impact(@TheCaller() caller: Caller, @Param({ schema: idParam }) { id }: { id: string }) {
    return presentRestartImpact(await this.risk.restartImpact(caller, id));
  }

  @Get('clients')
  @Operation(
    'arbiters.clients',
    'List the nodes connected to an arbiter',
    'Includes clients of clusters that are not registered.',
  )
  @Requires('read')
  @Answers(200, 'The clients connected to qnetd when it was last read, by cluster and node id.', clientPageSchema)
  async clients(
    @TheCaller() caller: Caller,
    @Param({ schema: idParam }) { id }: { id: string },
    @Query({ schema: clientQuery }) query: ClientQuery,
  ) {
    return presentClients(await this.risk.clients(caller, id), query, this.clock.now());
  }
}
