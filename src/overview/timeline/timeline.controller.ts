import { Controller, Get, Param } from '@nestjs/common';
import { Incidents } from '../../incidents/incidents.ts';
import type { Caller } from '../../kernel/caller.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { idParam } from '../../platform/http/schemas.ts';
import { MakeTimeline } from './make-timeline.ts';
import { timelineSchema } from './timeline.schema.ts';

@Controller('v1/incidents/:id/timeline')
export class TimelineController {
  constructor(
    private readonly incidents: Incidents,
    private readonly timeline: MakeTimeline,
  ) {}

  @Get()
  @Operation(
    'incidents.timeline',
    'Get the timeline of an incident',
    'A customer’s token sees only that customer’s part. Messages are deleted after 30 days, or with their receiver.',
  )
  @Requires('read')
  @Answers(200, 'What changed on the hosts, which messages were sent, what people did, and the jobs.', timelineSchema)
  async one(@TheCaller() caller: Caller, @Param({ schema: idParam }) { id }: { id: string }) {
    return await this.timeline.run(caller, await this.incidents.get(caller, id));
  }
}
