import { Controller, Get, Query } from '@nestjs/common';
import { Clock } from '../../../kernel/time.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../../../platform/http/decorators.ts';
import { type Caller } from '../../../kernel/caller.ts';
import {
  availabilityQuery,
  availabilitySchema,
  periodIn,
  presentAvailability,
  type AvailabilityQuery,
} from './availability.schema.ts';
import { ReportAvailability } from './report-availability.ts';

@Controller('v1/clusters/:id/availability')
export class AvailabilityController {
  constructor(
    private readonly report: ReportAvailability,
    private readonly clock: Clock,
  ) {}

  @Get()
  @Operation('votes.availability', 'Get the availability of a vote', 'Give either `month`, or `from` and `to`.')
  @Requires('read')
  @Answers(
    200,
    'How long the vote was present in a month or another period, and the interruptions.',
    availabilitySchema,
  )
  async one(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Query({ schema: availabilityQuery }) query: AvailabilityQuery,
  ) {
    return presentAvailability(await this.report.run(caller, id, periodIn(query, this.clock.now())));
  }
}
