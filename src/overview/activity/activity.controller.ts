import { Controller, Get, Query } from '@nestjs/common';
import { z } from 'zod';
import { auditEventSchema, auditQuery } from '../../audit/audit.schema.ts';
import type { Caller } from '../../kernel/caller.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { pageOf, pageRequest, presentPage, resource, uuid } from '../../platform/http/schemas.ts';
import { ListActivity } from './list-activity.ts';

const activityQuery = auditQuery.omit({ jobId: true }).extend({
  by: z.enum(['people', 'all']).default('people').describe('all: also what jobs, campaigns and Umpire did.'),
});

const activityPageSchema = pageOf(
  resource('Activity', {
    ...auditEventSchema.shape,
    clusterId: uuid.nullable().describe('The cluster that the event or its job, alert or incident is about.'),
    arbiterId: uuid.nullable().describe('The arbiter that the event or its job, alert or incident is about.'),
    jobId: uuid.nullable().describe('The job that was requested or told something. `audit.list` has its steps.'),
  }),
);

@Controller('v1/audit/activity')
export class ActivityController {
  constructor(private readonly activity: ListActivity) {}

  @Get()
  @Operation(
    'audit.activity',
    'List what people did',
    'The audit events of tokens and users, without what jobs, campaigns and Umpire did by themselves. Taking, muting or linking an incident with its alerts is listed once.',
  )
  @Requires('read')
  @Answers(200, 'The events, newest first, each with what it is about.', activityPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: activityQuery }) query: z.output<typeof activityQuery>) {
    const filter = { ...query, onlyPeople: query.by === 'people' };
    return presentPage(await this.activity.page(scope, filter, pageRequest(query)));
  }
}
