import { z } from 'zod';
import { clusterName, hostAddress } from '../../kernel/names.ts';
import { named, sshAccess } from '../hosts/hosts.schema.ts';
import { pageOf, pageQuery } from '../../platform/http/paging.ts';
import { time, uuid } from '../../platform/http/schemas.ts';
import { withIsoTimes } from '../../kernel/iso-times.ts';
import type { Node } from './cluster.entity.ts';
import type { ClusterWithNodes } from './clusters.store.ts';

const newNode = z.strictObject({
  address: named(hostAddress, 'Where the service reaches the node by SSH.'),
  ...sshAccess,
});

/** Corosync allows 384 nodes (PROCESSOR_COUNT_MAX), but no clusters beyond 32 are known. */
const MAX_NODES = 32;

const distinct = (nodes: readonly { address: string; sshPort: number }[]): boolean =>
  new Set(nodes.map((node) => `${node.address.toLowerCase()} ${node.sshPort}`)).size === nodes.length;

const name = named(clusterName, 'totem.cluster_name from its corosync.conf, exactly as written there.');

export const newCluster = z.strictObject({
  customerId: uuid,
  arbiterId: uuid,
  name,
  kind: z.enum(['pve', 'corosync']),
  nodes: z.array(newNode).min(2, 'must list at least two nodes').max(MAX_NODES).refine(distinct, 'lists a node twice'),
});
export type NewCluster = z.output<typeof newCluster>;

export const clusterChange = z.strictObject({ name: name.optional() });
export type ClusterChange = z.output<typeof clusterChange>;

export const clusterQuery = pageQuery.extend({ customerId: uuid.optional(), arbiterId: uuid.optional() });

export const clusterSchema = z.object({
  id: uuid,
  customerId: uuid,
  arbiterId: uuid,
  name: z.string(),
  kind: z.enum(['pve', 'corosync']),
  state: z.enum(['registered', 'onboarded']),
  device: z.object({ algorithm: z.enum(['ffsplit', 'lms']), votes: z.int() }).nullable(),
  nodes: z.array(
    z.object({
      id: uuid,
      address: z.string(),
      sshPort: z.int(),
      credentialId: uuid,
      hostKeyId: uuid,
      nodeId: z.int().nullable().describe('Corosync’s node id; null before the first contact.'),
      name: z.string().nullable(),
      leftovers: z
        .object({
          config: z.boolean().describe('Its corosync.conf still contains the quorum device.'),
          device: z.boolean().describe('corosync-qdevice still has to be stopped.'),
          database: z.boolean().describe('The NSS database with the node’s key still has to be deleted.'),
          packages: z.array(z.string()).describe('Packages that still have to be removed.'),
          agent: z.boolean().describe('The agent still has to be removed. Its token is already revoked.'),
        })
        .nullable()
        .describe(
          'What offboarding could not remove from an unreachable node. Another `offboard` job removes it when the node is back.',
        ),
    }),
  ),
  version: z.int(),
  createdAt: time,
  updatedAt: time,
});
export const clusterPageSchema = pageOf(clusterSchema);

const presentLeftovers = (leftovers: Node['leftovers']) =>
  leftovers && { ...leftovers, config: leftovers.configSha256 !== null, agent: leftovers.agent === true };

export const presentCluster = (cluster: ClusterWithNodes) => ({
  ...withIsoTimes(cluster, 'createdAt', 'updatedAt'),
  nodes: cluster.nodes.map((node) => ({ ...node, leftovers: presentLeftovers(node.leftovers) })),
});
