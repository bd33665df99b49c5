import { z } from 'zod';
import { findingSchema, outline, uuid } from '../platform/http/schemas.ts';
import { fleetSchema } from './fleet-file.schema.ts';

export const fleetToApply = z
  .strictObject({
    fleet: fleetSchema,
    dryRun: z.boolean().default(false).describe('Only list the changes.'),
    confirmed: z
      .array(z.string())
      .optional()
      .describe('The `outline` of a dry run. If any other change is needed now, the answer is 409 `fleet_changed`.'),
  })
  .meta({ id: 'FleetToApply' });
export type FleetToApply = z.output<typeof fleetToApply>;

const job = z
  .discriminatedUnion('kind', [
    z.object({
      kind: z.literal('prepare-arbiter'),
      arbiterId: uuid,
      options: z.object({ customerId: uuid.optional() }),
    }),
    z.object({ kind: z.literal('onboard'), clusterId: uuid }),
    z.object({ kind: z.literal('reconcile'), clusterId: uuid, options: z.object({ toArbiterId: uuid }) }),
  ])
  .meta({ id: 'FleetJob' });
export type FleetJob = z.output<typeof job>;

const change = z
  .object({
    action: z.enum(['add', 'change', 'job']).describe('`job` changes hosts, which this request never does.'),
    what: z.string(),
    details: z.string().optional(),
    entry: z.string().describe('Its place in the request, such as `fleet.customers.2`.'),
    jobs: z
      .array(job)
      .optional()
      .describe('Bodies for `jobs.create`, to run one after the other. Not in a dry run, or while changes remain.'),
  })
  .meta({ id: 'FleetChange' });

export const appliedFleetSchema = z
  .object({
    changes: z.array(change).describe('Those that were made, or would be. Empty if the fleet matches.'),
    outline,
    remaining: z
      .int()
      .describe('The number of changes for which there was no time. Send the request again until it is 0.'),
    findings: z.array(findingSchema).describe('Such as the public keys that were generated.'),
  })
  .meta({ id: 'AppliedFleet' });
