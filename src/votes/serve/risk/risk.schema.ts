import { z } from 'zod';
import { iso } from '../../../kernel/time.ts';
import { findingSchema, resource, time, uuid } from '../../../platform/http/schemas.ts';
import { withImpact, type ArbiterImpact, type InstanceImpact } from './arbiter-risk.ts';

const impactSchema = resource('ClusterImpact', {
  clusterId: uuid.nullable().describe('null for a connected cluster that is not registered.'),
  customerId: uuid.nullable(),
  name: z.string(),
  reason: findingSchema,
});

export const restartImpactSchema = resource('RestartImpact', {
  arbiterId: uuid,
  at: time,
  safe: z.boolean().describe('True only if every cluster is known to keep quorum.'),
  verdict: z
    .enum(['safe', 'unsafe', 'unknown'])
    .describe('`unsafe`: a cluster is known to lose quorum. Do not restart on `unknown` either.'),
  instances: z.array(
    z.object({
      instanceId: uuid,
      name: z.string(),
      port: z.int(),
      safe: z.boolean(),
      findings: z
        .array(findingSchema)
        .describe('Why the list of connected clusters may be incomplete. If there are any, `safe` is false.'),
      staysQuorate: z.int().describe('The number of clusters that would stay quorate.'),
      wouldLose: z.array(impactSchema),
      notKnown: z.array(impactSchema).describe('Treated as clusters that would lose quorum.'),
      lost: z.array(impactSchema).describe('Clusters that have already lost quorum; they do not affect `safe`.'),
    }),
  ),
});

const presentInstance = (impact: InstanceImpact) => ({
  instanceId: impact.instance.id,
  name: impact.instance.name,
  port: impact.instance.port,
  safe: impact.safe,
  findings: impact.findings,
  staysQuorate: withImpact(impact, 'stays-quorate').length,
  wouldLose: withImpact(impact, 'would-lose'),
  notKnown: withImpact(impact, 'not-known'),
  lost: withImpact(impact, 'lost'),
});

export const presentRestartImpact = ({ at, instances, ...impact }: ArbiterImpact) => ({
  ...impact,
  at: iso(at),
  instances: instances.map(presentInstance),
});
