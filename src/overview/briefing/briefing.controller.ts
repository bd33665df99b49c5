import { Controller, Get } from '@nestjs/common';
import type { Caller } from '../../kernel/caller.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { briefingSchema } from './briefing.schema.ts';
import { MakeBriefing } from './make-briefing.ts';

@Controller('v1/fleet/briefing')
export class BriefingController {
  constructor(private readonly briefing: MakeBriefing) {}

  @Get()
  @Operation('fleet.briefing', 'Get the past and the coming week', 'For what is wrong now, use `fleet.summary`.')
  @Requires('read')
  @Answers(200, 'What happened, what is due, the last backup, and what watches Umpire itself.', briefingSchema)
  get(@TheCaller() { scope }: Caller) {
    return this.briefing.run(scope);
  }
}
