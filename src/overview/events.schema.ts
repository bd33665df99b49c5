import { z } from 'zod';
import { approvalSchema } from '../access/approvals/approvals.schema.ts';
import { alertSchema } from '../alerts/alerts.schema.ts';
import { incidentSchema } from '../incidents/incidents.schema.ts';
import { auditEventSchema } from '../audit/audit.schema.ts';
import { freezeSchema } from '../changes/freeze/freeze.schema.ts';
import { jobSchema } from '../changes/engine/records/jobs.schema.ts';
import { customerSchema } from '../customers/customers.schema.ts';
import { arbiterSchema } from '../inventory/arbiters/arbiters.schema.ts';
import { lockSchema } from '../patching/reboot-locks.schema.ts';
import { uuid } from '../platform/http/schemas.ts';
import { listedClusterSchema } from './cluster-list.schema.ts';
import { THING_TYPES } from './rules/concerned.ts';

const TYPES = [...THING_TYPES, 'audit'] as const;

const type = z.enum(TYPES);

export const eventQuery = z.strictObject({
  types: z
    .string()
    .transform((text) => text.split(',').map((word) => word.trim()))
    .pipe(z.array(type))
    .default([...THING_TYPES])
    .describe(`Some of ${TYPES.join(', ')}, separated by commas. By default all except audit.`),
  detail: z
    .enum(['whole', 'id'])
    .default('whole')
    .describe('`id`: send `changed` in place of the whole thing. Much cheaper if you read your lists again anyway.'),
  others: z
    .enum(['ignore', 'resync'])
    .default('ignore')
    .describe('`resync`: send that event when something changes that has no type, such as a token or a certificate.'),
});

export type EventQuery = z.output<typeof eventQuery>;

const event = <Name extends string, Data extends z.ZodType>(name: Name, data: Data, description: string) =>
  z.object({ event: z.literal(name), data }).describe(description);

export const eventSchema = z
  .discriminatedUnion('event', [
    event('vote', listedClusterSchema, 'The state, the count or the reasons of a vote have changed.'),
    event('cluster', listedClusterSchema, 'The record of a cluster has changed.'),
    event('customer', customerSchema, 'A customer was added or changed.'),
    event('arbiter', arbiterSchema, 'An arbiter or one of its qnetds has changed.'),
    event('job', jobSchema, 'A job was requested, began a step or ended.'),
    event('alert', alertSchema, 'An alert was opened, changed or resolved.'),
    event('incident', incidentSchema, 'An incident was opened, changed or resolved.'),
    event('approval', approvalSchema, 'An approval was requested or decided.'),
    event('freeze', freezeSchema, 'A change freeze began or ended.'),
    event('reboot-lock', lockSchema, 'A reboot lock was taken, or its state has changed.'),
    event('audit', auditEventSchema, 'Any entry of the audit log.'),
    event(
      'changed',
      z.object({ type, id: z.string() }),
      'Only with `detail=id`. The id of the change freeze is empty.',
    ),
    event('deleted', z.object({ type, id: uuid }), 'A cluster, customer or arbiter no longer exists.'),
    event('resync', z.object({}), 'Read everything that you show now: the stream has begun, or has skipped changes.'),
  ])
  .meta({ id: 'Event' });
