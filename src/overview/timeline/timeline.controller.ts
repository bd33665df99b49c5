import { Controller, Get } from '@nestjs/common';
import { z } from 'zod';
import { Incidents } from '../../incidents/incidents.ts';
import type { Caller } from '../../kernel/caller.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { findingSchema, resource, time, uuid } from '../../platform/http/schemas.ts';
import { ruleName } from '../../alerts/alerts.schema.ts';
import { actorSchema } from '../../audit/audit.schema.ts';
import { jobSchema } from '../../changes/engine/records/jobs.schema.ts';
import { deliverySchema } from '../../delivery/deliveries.schema.ts';
import { incidentSchema } from '../../incidents/incidents.schema.ts';
import { clusterEventSchema } from '../../votes/serve/events/cluster-events.schema.ts';
import { MakeTimeline } from './make-timeline.ts';
import { ENTRY_KINDS } from './rules/entries.ts';

const message = deliverySchema.pick({ event: true, state: true }).extend({
  channel: z.enum(['webhook', 'mail']),
  recipient: z.string().nullable().describe('The mail address, or the webhook’s name. null without the scope `admin`.'),
});

const entry = resource('TimelineEntry', {
  at: time,
  kind: z.enum(ENTRY_KINDS),
  source: z
    .enum(['check', 'journal', 'umpire'])
    .describe('check: Umpire saw it on a host. journal: a node logged it. umpire: it was done in or by Umpire.'),
  customerId: uuid.nullable().default(null),
  clusterId: uuid.nullable().default(null),
  event: clusterEventSchema.optional().describe('For `event.began` and `event.ended`.'),
  findings: z.array(findingSchema).optional().describe('For `vote.changed`: what is new since the last change.'),
  alert: z.object({ id: uuid, rule: ruleName, summary: z.string() }).optional(),
  message: message.optional(),
  job: jobSchema.pick({ id: true, kind: true, options: true, state: true }).optional(),
  actor: actorSchema.nullable().optional().describe('Who did it, or requested the job.'),
  resolution: incidentSchema.shape.resolution.optional(),
  ticket: z.string().nullable().optional().describe('For `incident.ticket-changed`; null if the link was removed.'),
  note: z.string().optional().describe('For `incident.note-changed`, unless it was removed or is not for this reader.'),
  until: time.nullable().optional().describe('For `incident.muted`; null if muting was ended.'),
});

const timelineSchema = resource('Timeline', {
  items: z.array(entry).describe('Oldest first.'),
  complete: z.boolean().describe('False if there were too many entries of one kind, and some are left out.'),
});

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
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    return await this.timeline.run(caller, await this.incidents.get(caller, id));
  }
}
