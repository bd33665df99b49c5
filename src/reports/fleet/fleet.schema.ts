import { z } from 'zod';
import { notificationsStateSchema } from '../../delivery/silence/silence.schema.ts';
import { standbyCopySchema } from '../../failover/failover.schema.ts';
import { findingSchema, resource, time, uuid } from '../../platform/http/schemas.ts';
import { lossesSchema, presence, state } from '../../votes/serve/votes.schema.ts';
import { HEADLINES } from './rules/headline.ts';

const count = z.int().min(0);

const badClusterSchema = resource('ClusterInTrouble', {
  clusterId: uuid,
  name: z.string(),
  customerId: uuid,
  state,
  presence,
  since: time.nullable().describe('null before the first check.'),
  findings: z
    .array(findingSchema)
    .describe('The reasons, most important first; empty if there were just no recent reports.'),
  lossesSurvived: lossesSchema,
});

export const instanceSchema = resource('InstanceHealth', {
  instanceId: uuid,
  instance: z.string(),
  arbiterId: uuid,
  arbiter: z.string(),
  state: z
    .enum(['ok', 'degraded', 'unreachable', 'unknown'])
    .describe('unknown before the first check, and if the last one is too old.'),
  since: time.nullable(),
  clients: z.int().nullable(),
  isAnnounced: z.boolean().describe('It stopped being ok in a maintenance window of its arbiter that is still open.'),
  findings: z.array(findingSchema),
});

const headlineSchema = resource('Headline', {
  kind: z
    .enum(HEADLINES)
    .describe('What to say first. maintenance: the only votes that are not ok have `isAnnounced`.'),
  severity: z.enum(['ok', 'unknown', 'warning', 'error', 'critical']),
  count: count.describe('Of the guests that are down, or else of the clusters that are not ok, announced, or ok.'),
});

export const fleetSummarySchema = resource('FleetSummary', {
  at: time,
  needsAttention: z
    .boolean()
    .describe(
      'Whether an incident lasts, a vote or a qnetd is not ok, guests are down, a job is frozen, or a change freeze is in force. Votes and qnetds with `isAnnounced` do not count.',
    ),
  headline: headlineSchema,
  clusters: z.object({
    onboarded: count.describe('Clusters whose vote is monitored.'),
    withoutVote: count.describe('Clusters that are only registered. They need no attention.'),
    byState: z.object({ ok: count, 'at-risk': count, lost: count, unknown: count }),
    announced: count.describe('How many of those that are not ok have `isAnnounced`.'),
    inMaintenance: count.describe('How many have an open maintenance window, as with `state=in-maintenance`.'),
    byPresence: z.object({ present: count, degraded: count, absent: count, unknown: count }),
  }),
  worst: z.array(badClusterSchema).describe('Up to ten clusters with problems, most urgent first.'),
  arbiters: z
    .object({
      byState: z.object({ ok: count, degraded: count, unreachable: count, unknown: count }),
      notOk: z.array(instanceSchema),
      outdated: z
        .array(z.object({ arbiterId: uuid, instanceIds: z.array(uuid), finding: findingSchema }))
        .describe('By arbiter, the qnetds that still run the old program after an upgrade. They vote as before.'),
    })
    .nullable()
    .describe('All active qnetds; null for a customer’s token.'),
  guestsDown: z
    .array(resource('GuestsDown', { clusterId: uuid, customerId: uuid, guests: z.array(z.string()) }))
    .describe('The guests that HA has left down since the failure of a node, each such as "VM 100 (mail)".'),
  jobs: z.object({ queued: count, running: count, frozen: count }),
  supportFiles: z
    .object({ due: count, finding: findingSchema.nullable() })
    .describe('For how many clusters this version of Umpire has files to install. That opens no alert.'),
  oldTunnelAddress: findingSchema
    .nullable()
    .describe('Names the clusters whose tunnels use a former address. null if none does, and for a customer’s token.'),
  sharedKeys: findingSchema
    .nullable()
    .describe('Names the customers that share an SSH key unasked. null if none does, and for a customer’s token.'),
  endOfLife: findingSchema
    .nullable()
    .describe('Says that Umpire’s Node.js gets no more security fixes. null until then, and for a customer’s token.'),
  alerts: z.object({ critical: count, error: count, warning: count, info: count }).describe('Open alerts by severity.'),
  notifications: notificationsStateSchema,
  standbyCopy: standbyCopySchema
    .nullable()
    .describe('null for a customer’s token, and unless Umpire’s own server is an arbiter.'),
});
