import { z } from 'zod';
import { approvalSchema } from '../access/approvals/approvals.schema.ts';
import { dryRun } from '../changes/engine/records/job-requests.schema.ts';
import { jobSummary, planSchema } from '../changes/engine/records/jobs.schema.ts';
import { offboardOptions } from '../changes/kinds/offboard/offboard.ts';
import { confirmed, findingSchema, outline, resource, uuid } from '../platform/http/schemas.ts';
import { REMOVAL_STATES } from './customer-removal.entity.ts';

export const removeCustomer = z
  .strictObject({
    offboard: z.boolean().default(false).describe('Also if a cluster still has its vote. A dry run does not need it.'),
    ...offboardOptions.pick({ removePackages: true, arbiterGone: true }).shape,
    dryRun,
    confirmed,
  })
  .meta({ id: 'RemoveCustomer' });
export type RemovalRequest = z.output<typeof removeCustomer>;

export const customerPlanSchema = resource('CustomerRemovalPlan', {
  allowed: z.boolean().describe('false if the plan of one cluster is refused.'),
  clusters: z.array(
    z.object({
      clusterId: uuid,
      name: z.string(),
      allowed: z.boolean(),
      findings: z.array(findingSchema),
      offboarding: planSchema.nullable().describe('null if it has no vote.'),
    }),
  ),
  arbiters: z.array(z.object({ id: uuid, name: z.string() })).describe('The customer’s qnetd on each is retired.'),
  access: z.array(z.object({ noun: z.string(), count: z.int() })).describe('What else is deleted, such as tokens.'),
  outline,
});

export const customerRemovalSchema = resource('CustomerRemoval', {
  customerId: uuid,
  state: z
    .enum(REMOVAL_STATES)
    .describe(
      '`waiting`: it goes on when a person has decided the `approvals`, or continued its frozen job. `stopped`: fix what `findings` says, and repeat the request.',
    ),
  jobs: z.array(jobSummary).describe('Those that it has started.'),
  approvals: z.array(approvalSchema).describe('Those that it waits for.'),
  deletedClusters: z.array(
    z.object({ id: uuid, name: z.string(), findings: z.array(findingSchema).describe('What stays on its nodes.') }),
  ),
  leftOnHosts: z.array(z.string()).describe('What stays on other hosts, for people.'),
  findings: z.array(findingSchema).describe('Why it has stopped.'),
});
