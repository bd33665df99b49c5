import { z } from 'zod';
import { iso, type Instant } from '../../../kernel/time.ts';
import { findingSchema, resource, time, uuid, pageOf, pageQuery } from '../../../platform/http/schemas.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { arbiterUnreadable } from '../../rules/view-rules.ts';
import { ageMs } from '../../rules/views.ts';
import {
  withImpact,
  type ArbiterImpact,
  type ClientRow,
  type InstanceImpact,
  type InstanceView,
  type ListedClients,
} from './arbiter-risk.ts';
import { by } from '../../../platform/http/filters.ts';
import { matching } from '../../../kernel/list-filter.ts';
import { invalid } from '../../../kernel/refusal.ts';

const impactSchema = resource('ClusterImpact', {
  clusterId: uuid.nullable().describe('null for a connected cluster that is not registered.'),
  customerId: uuid.nullable(),
  name: z.string(),
  reason: findingSchema,
});

export const clientQuery = pageQuery.extend({
  ...by.customer,
  ...by.cluster,
  cursor: z.string().max(1_000).optional(),
});
export type ClientQuery = z.output<typeof clientQuery>;

const clientSchema = resource('ArbiterClient', {
  instanceId: uuid,
  clusterName: z.string().describe('As given by the client.'),
  clusterId: uuid.nullable().describe('The registered cluster of this name; null if there is none.'),
  customerId: uuid.nullable(),
  nodeId: z.int(),
  address: z.string(),
  port: z.int(),
  tls: z.object({ active: z.boolean(), certificateVerified: z.boolean() }),
  vote: z
    .object({
      sent: z.enum(['ack', 'nack', 'askLater', 'waitForReply', 'noChange']),
      stands: z.enum(['ack', 'nack']).nullable().describe('The vote now in force; qnetd prints it in brackets.'),
    })
    .nullable()
    .describe('null until qnetd has first answered the client.'),
  heartbeatMs: z.number(),
});

export const clientPageSchema = pageOf(clientSchema, {
  instances: z.array(
    z.object({
      instanceId: uuid,
      name: z.string(),
      port: z.int(),
      at: time.nullable().describe('When qnetd was read; null before the first reading.'),
      ageMs: z.int().nullable(),
      fresh: z.boolean(),
      finding: findingSchema.nullable().describe('Why the clients are unknown.'),
      connected: z
        .int()
        .nullable()
        .describe('All connections, including clients that never named a cluster; null for a customer’s token.'),
    }),
  ),
});

/** qnetd listens on IPv6 and prints IPv4 clients as mapped addresses (RFC 4291, 2.5.5.2). */
const MAPPED = /^::ffff:(?=\d+\.)/;

const presentClient = ({ instanceId, clusterName, cluster, client }: ClientRow) => ({
  instanceId,
  clusterName,
  clusterId: cluster?.id ?? null,
  customerId: cluster?.customerId ?? null,
  ...client,
  address: client.address.replace(MAPPED, ''),
});

const findingIn = (view: InstanceView['view'], isWhole: boolean): Finding | null => {
  if (view === null || view.reading.kind === 'known') return null;
  return isWhole ? view.reading.finding : arbiterUnreadable(view.reading.finding);
};

const presentView = ({ instance, view, isFresh }: InstanceView, isWhole: boolean, now: Instant) => ({
  instanceId: instance.id,
  name: instance.name,
  port: instance.port,
  at: view && iso(view.at),
  ageMs: view && ageMs(view, now),
  fresh: isFresh,
  finding: findingIn(view, isWhole),
  connected: isWhole && view?.status?.kind === 'known' ? view.status.value.connectedClients : null,
});

export const presentClients = (listed: ListedClients, { limit, cursor, ...filter }: ClientQuery, now: Instant) => {
  const wanted = listed.clients.filter((row) => matching(filter)(presentClient(row)));
  const { items, nextCursor } = clientPage(wanted, limit, cursor);
  return {
    items: items.map(presentClient),
    nextCursor,
    instances: listed.views.map((view) => presentView(view, listed.isWhole, now)),
  };
};

export const restartImpactSchema = resource('RestartImpact', {
  arbiterId: uuid,
  at: time,
  safe: z
    .boolean()
    .describe('True only if every cluster is known to keep quorum, and no check says that its vote would not return.'),
  verdict: z
    .enum(['safe', 'unsafe', 'unknown'])
    .describe('`unsafe`: a cluster is known to lose quorum, or its vote for good. Do not restart on `unknown` either.'),
  instances: z.array(
    z.object({
      instanceId: uuid,
      name: z.string(),
      port: z.int(),
      safe: z.boolean(),
      findings: z
        .array(findingSchema)
        .describe(
          'Why a vote would not return, or the list of connected clusters may be incomplete. If there are any, `safe` is false.',
        ),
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

/** Clients have no ids in a database, so the key is built from their own data. It stays the same from one reading to the next. */
const keyOf = ({ instanceId, clusterName, client }: ClientRow): string =>
  JSON.stringify([
    instanceId,
    clusterName,
    String(client.nodeId).padStart(10, '0'),
    // Tells apart two clients that claim to be the same node.
    `${client.address}:${client.port}`,
  ]);

interface ClientPage {
  readonly items: readonly ClientRow[];
  readonly nextCursor: string | null;
}

/**
 * One page of clients, sorted by instance, cluster, node id and address.
 * @param cursor `nextCursor` of the previous page
 * @throws `invalid_cursor`
 */
export const clientPage = (rows: readonly ClientRow[], limit: number, cursor: string | undefined): ClientPage => {
  const after = cursor === undefined ? '' : keyIn(cursor);
  const keyed = rows
    .map((row) => ({ row, key: keyOf(row) }))
    .filter(({ key }) => key > after)
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
  const last = keyed[limit - 1];
  return {
    items: keyed.slice(0, limit).map(({ row }) => row),
    nextCursor: last && keyed.length > limit ? Buffer.from(last.key).toString('base64url') : null,
  };
};

const keyIn = (cursor: string): string => {
  const key = Buffer.from(cursor, 'base64url').toString();
  if (/^\["[0-9a-f-]{36}",".*","\d{10}",".*"\]$/s.test(key)) return key;
  throw invalid('invalid_cursor');
};
