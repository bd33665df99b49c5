import { z } from 'zod';
import { ALERT_SEVERITIES } from '../../alerts/rules/rule.ts';
import { notificationsStateSchema } from '../../delivery/silence/silence.schema.ts';
import { presentCopy, standbyCopySchema } from '../../failover/failover.schema.ts';
import { warning } from '../../kernel/finding.ts';
import { MAX_NAMED } from '../../kernel/in-order.ts';
import { iso, isoOrNull } from '../../kernel/time.ts';
import { findingSchema, resource, time, uuid } from '../../platform/http/schemas.ts';
import type { BadCluster, InstanceHealth } from './fleet.store.ts';
import { HEADLINES } from './rules/headline.ts';
import type { FleetSummary } from './summarise-fleet.ts';
import { lossesSchema, presence, state } from '../../votes/serve/votes.schema.ts';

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

/** The total for each key; 0 for a key without items. */
const totals = <T>(
  keys: readonly string[],
  items: readonly T[],
  countOf: (item: T) => readonly [key: string, count: number],
): Record<string, number> => {
  const sums = Object.fromEntries(keys.map((key) => [key, 0]));
  for (const [key, number] of items.map(countOf)) sums[key] = (sums[key] ?? 0) + number;
  return sums;
};

const presentBad = ({ lossesWithArbiter, lossesWithoutArbiter, since, ...cluster }: BadCluster) => ({
  ...cluster,
  since: isoOrNull(since),
  lossesSurvived: { withArbiter: lossesWithArbiter, withoutArbiter: lossesWithoutArbiter },
});

const conditionOf = ({ row }: InstanceHealth) => row?.state ?? 'unknown';

const presentInstance = (health: InstanceHealth, announced: ReadonlySet<string>) => ({
  ...health,
  isAnnounced: announced.has(health.instanceId),
  state: conditionOf(health),
  since: isoOrNull(health.row?.since ?? health.readAt),
  clients: health.row?.clients ?? null,
  findings: health.row?.findings ?? [],
});

const outdatedAmong = (instances: readonly InstanceHealth[]) => {
  const outdated = instances.filter(({ row }) => row?.findings.some(({ code }) => code === 'qnetd_outdated'));
  return [...Map.groupBy(outdated, ({ arbiterId }) => arbiterId)].map(([arbiterId, own]) => ({
    arbiterId,
    instanceIds: own.map(({ instanceId }) => instanceId),
    finding: warning('qnetd_outdated', own[0]?.arbiter ?? '', { instances: own.map(({ instance }) => instance) }),
  }));
};

const presentArbiters = (instances: readonly InstanceHealth[], announced: ReadonlySet<string>) => ({
  byState: totals(instanceSchema.shape.state.options, instances, (health) => [conditionOf(health), 1]),
  notOk: instances.filter((health) => conditionOf(health) !== 'ok').map((health) => presentInstance(health, announced)),
  outdated: outdatedAmong(instances),
});

/** Nodes that have not been asked yet count only if another one shows that the address has changed. */
const oldAddressOf = (tunnels: FleetSummary['unmovedTunnels']) => {
  const addresses = [...new Set(tunnels.flatMap(({ address }) => address ?? []))].toSorted().slice(0, MAX_NAMED);
  if (addresses.length === 0) return null;
  const all = [...new Set(tunnels.map(({ customer, name }) => `${customer}/${name}`))].toSorted();
  const names = all.slice(0, MAX_NAMED);
  return warning('tunnels_use_old_address', 'Umpire', { addresses, names, more: all.length - names.length });
};

const sharingOf = (uses: FleetSummary['sharedKeys']) => {
  const all = [...new Set(uses.map(({ customerName }) => customerName))].toSorted();
  const names = all.slice(0, MAX_NAMED);
  return all.length > 0 ? warning('customers_share_key', 'Umpire', { names, more: all.length - names.length }) : null;
};

export const presentFleet = ({
  at,
  needsAttention,
  headline,
  announced,
  inMaintenance,
  guestsDown,
  counts,
  withoutVote,
  worst,
  instances,
  jobs,
  supportDue,
  unmovedTunnels,
  sharedKeys,
  endOfLife,
  openAlerts,
  notifications,
  standbyCopy,
}: FleetSummary) => ({
  at: iso(at),
  needsAttention,
  headline,
  clusters: {
    onboarded: counts.reduce((sum, { clusters }) => sum + clusters, 0),
    withoutVote,
    byState: totals(state.options, counts, (vote) => [vote.state, vote.clusters]),
    announced: announced.clusters.size,
    inMaintenance,
    byPresence: totals(presence.options, counts, (vote) => [vote.presence, vote.clusters]),
  },
  worst: worst.map(presentBad),
  arbiters: instances && presentArbiters(instances, announced.instances),
  guestsDown: guestsDown.map(({ down, ...ids }) => ({ ...ids, guests: down.map(({ title }) => title) })),
  jobs: totals(['queued', 'running', 'frozen'], jobs, (open) => [open.state, open.jobs]),
  supportFiles: {
    due: supportDue,
    finding: supportDue > 0 ? warning('support_files_due', 'Umpire', { clusters: supportDue }) : null,
  },
  oldTunnelAddress: oldAddressOf(unmovedTunnels),
  sharedKeys: sharingOf(sharedKeys),
  endOfLife,
  alerts: totals(ALERT_SEVERITIES, openAlerts, (open) => open),
  notifications,
  standbyCopy: standbyCopy && presentCopy(standbyCopy),
});
