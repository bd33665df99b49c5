import { z } from 'zod';
import { resource, uuid } from '../../platform/http/schemas.ts';
import { voteSchema } from '../../votes/serve/votes.schema.ts';
import { WORST_FIRST } from './rules/check.ts';
import { by } from '../../platform/http/filters.ts';

export const checksQuery = z
  .strictObject({
    ...by.customer,
    arbiterId: uuid,
    state: z.enum(['not-ok']).describe('Leaves the clusters whose vote is ok out of `items`.'),
    votesOnly: z
      .enum(['true', 'false'])
      .describe('true: `others` ignores incidents. Without a customer or an arbiter, a full disk still counts.'),
  })
  .partial();
export type ChecksQuery = z.output<typeof checksQuery>;

export const checkSchema = resource('MonitoringCheck', {
  status: z
    .enum(WORST_FIRST)
    .describe('A fault that a maintenance window has announced is `ok`. A lost quorum needs one with `stopsCluster`.'),
  summary: z.string().describe('One line for people. It can contain names, so escape it.'),
});

const clusterCheckSchema = resource('ClusterCheck', {
  clusterId: uuid,
  customerId: uuid,
  ...checkSchema.shape,
  next: z.string().nullable().describe('What to do; null while the status is `ok`.'),
  ...voteSchema.pick({ state: true, votes: true, lossesSurvived: true }).shape,
});

export const fleetCheckSchema = resource('FleetCheck', {
  ...checkSchema.shape,
  total: z.int().describe('How many onboarded clusters were checked.'),
  others: checkSchema.describe(
    'What no vote shows: that Umpire is not ready, and incidents such as an expired certificate, unless they are muted, within their grace period, or about guests.',
  ),
  items: z.array(clusterCheckSchema).describe('Each onboarded cluster, the most urgent first.'),
});
