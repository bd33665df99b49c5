import { Controller, Get, Query } from '@nestjs/common';
import type { Caller } from '../../kernel/caller.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { CheckFleet } from './check-fleet.ts';
import { checksQuery, fleetCheckSchema, type ChecksQuery } from './checks.schema.ts';

@Controller('v1')
export class ChecksController {
  constructor(private readonly checks: CheckFleet) {}

  @Get('fleet/check')
  @Operation(
    'fleet.check',
    'Check all clusters for a monitoring system',
    'A status and a sentence for each cluster, without pages. `umpire check` and the template for Zabbix show this answer.',
  )
  @Requires('read')
  @Answers(200, 'The worst status, and that of each cluster.', fleetCheckSchema)
  check(@TheCaller() { scope }: Caller, @Query({ schema: checksQuery }) query: ChecksQuery) {
    return this.checks.run(scope, query);
  }
}
