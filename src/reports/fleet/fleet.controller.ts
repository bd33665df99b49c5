import { Controller, Get, Header } from '@nestjs/common';
import type { Caller } from '../../kernel/caller.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { fleetSummarySchema } from './fleet.schema.ts';
import { SummariseFleet } from './summarise-fleet.ts';

@Controller('v1/fleet')
export class FleetController {
  constructor(private readonly fleet: SummariseFleet) {}

  @Get('summary')
  @Operation('fleet.summary', 'Get an overview of the fleet', 'One request for a status page or a wall display.')
  @Requires('read')
  @Header('Cache-Control', 'no-store')
  @Answers(
    200,
    'An overview of all clusters: counts, the ten most urgent, arbiters, jobs and alerts.',
    fleetSummarySchema,
  )
  async summary(@TheCaller() { scope }: Caller) {
    return (await this.fleet.run(scope)).summary;
  }
}
