import { z } from 'zod';
import type { Finding } from '../../kernel/finding.ts';
import { clusterName } from '../../kernel/names.ts';
import {
  addressField,
  fingerprintField,
  hostChange,
  hostKeySchema,
  named,
  sshAccess,
  viaField,
} from '../hosts/hosts.schema.ts';
import { endpointKey, type SshEndpoint } from '../hosts/rules/ssh-endpoint.ts';
import { findingSchema, resource, time, uuid } from '../../platform/http/schemas.ts';
import { withIsoTimes } from '../../kernel/iso-times.ts';
import type { Node } from './cluster.entity.ts';
import type { ClusterWithNodes } from './clusters.store.ts';
import { MAX_NODES } from './rules/discovery.ts';
import { tagsFor } from './rules/tags.ts';
import { EVERYTHING, type Scope } from '../../kernel/scope.ts';
import { valuesAsShown } from '../../audit/rules/values.ts';

export const newNode = z
  .strictObject({
    address: addressField('Where Umpire reaches the node by SSH.'),
    ...sshAccess,
    credentialId: uuid
      .optional()
      .describe('Can be left out if the customer has only one credential, or has none and one is shared.'),
  })
  .meta({ id: 'NewNode' });
export type NewNode = z.output<typeof newNode>;
export const nodeName = z.string().trim().min(1).max(255).describe('A node’s name, address, node id or inventory id.');
export const nodeParams = z.strictObject({ id: uuid, nodeId: nodeName });

const distinct = (nodes: readonly SshEndpoint[]): boolean => new Set(nodes.map(endpointKey)).size === nodes.length;

const name = named(clusterName, 'totem.cluster_name from its corosync.conf, exactly as written there.');

export const kind = z.enum(['pve', 'corosync']);

export const tag = z
  .string()
  .regex(/^[A-Za-z0-9][\w.:-]{0,49}$/, 'must be up to 50 letters, digits and _ . : -, such as ring-1')
  .toLowerCase();
export const tags = z
  .array(tag)
  .max(20, 'can have at most 20 tags')
  .overwrite((given) => [...new Set(given)].toSorted())
  .describe(
    'Words by which lists and campaigns select it. They are stored in lower case. Only the provider can use them.',
  );

export const newDiscovery = z
  .strictObject({
    customerId: uuid,
    address: newNode.shape.address.describe('The SSH address of any one node. The rest is read from that node.'),
    sshPort: hostChange.shape.sshPort.describe('For all nodes but those in `otherNodes`; 22 by default.'),
    via: viaField
      .optional()
      .describe(
        'The jump host or tunnel that leads to that node. A jump host also serves the other nodes, unless they have a `via` of their own.',
      ),
    otherNodes: z
      .array(newNode.pick({ address: true, sshPort: true, via: true }))
      .max(MAX_NODES)
      .optional()
      .describe(
        'Nodes that the first one cannot vouch for, or that have addresses, ports or tunnels which it does not know. Their keys must be confirmed, and they must prove to be in its cluster.',
      ),
    credentialId: newNode.shape.credentialId,
    hostKeys: z
      .array(fingerprintField)
      .max(MAX_NODES)
      .optional()
      .describe('The fingerprints that you compared on the nodes, in any order.'),
  })
  .meta({ id: 'NewDiscovery' });
export type NewDiscovery = z.output<typeof newDiscovery>;

const LISTED = ['name', 'kind', 'nodes'] as const;
const DISCOVERED = ['sshPort', 'via', 'otherNodes', 'credentialId', 'hostKeys'] as const;

export const newCluster = newDiscovery
  .extend({
    arbiterId: uuid,
    name,
    kind,
    tags: tags.optional(),
    nodes: z
      .array(newNode)
      .min(2, 'must list at least two nodes')
      .max(MAX_NODES)
      .refine(distinct, 'lists a node twice'),
  })
  .partial({ address: true, name: true, kind: true, nodes: true })
  .superRefine((body, context) => {
    const has = (field: keyof typeof body) => body[field] !== undefined;
    const wrong = has('address')
      ? LISTED.filter(has)
      : [...LISTED.filter((field) => !has(field)), ...DISCOVERED.filter(has)];
    const message = 'give either name, kind and nodes, or the address of one node';
    for (const field of wrong) context.addIssue({ code: 'custom', path: [field], message });
  })
  .meta({ id: 'NewCluster' });
export type NewCluster = z.output<typeof newCluster>;

export const clusterChange = z
  .strictObject({ name: name.optional(), tags: tags.optional().describe('Replaces all of its tags.') })
  .meta({ id: 'ClusterChange' });
export type ClusterChange = z.output<typeof clusterChange>;

export const clusterSchema = resource('Cluster', {
  id: uuid,
  customerId: uuid,
  arbiterId: uuid,
  instanceId: uuid.describe('The qnetd of that arbiter which serves it.'),
  name: z.string(),
  kind,
  tags: z.array(z.string()).describe('Always empty for a customer’s token.'),
  state: z.enum(['registered', 'onboarded']),
  device: z.object({ algorithm: z.enum(['ffsplit', 'lms']), votes: z.int() }).nullable(),
  restricted: z.boolean().describe('Whether its nodes run only what a person has signed.'),
  nodes: z.array(
    resource('Node', {
      id: uuid,
      address: z.string(),
      sshPort: z.int(),
      via: viaField,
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
  findings: z
    .array(findingSchema)
    .describe('Warnings about this entry, such as a node that is also in another cluster.'),
  version: z.int(),
  createdAt: time,
  updatedAt: time,
});

export const discoverySchema = resource('Discovery', {
  name: z.string(),
  kind,
  nodes: z.array(
    clusterSchema.shape.nodes.element
      .pick({ nodeId: true, name: true, address: true, sshPort: true, via: true, credentialId: true })
      .extend({ hostKey: hostKeySchema.pick({ fingerprint: true, status: true }) }),
  ),
  findings: z.array(findingSchema),
});

const presentLeftovers = (leftovers: Node['leftovers']) =>
  leftovers && { ...leftovers, config: leftovers.configSha256 !== null, agent: leftovers.agent === true };

export const presentCluster = (scope: Scope, cluster: ClusterWithNodes, findings: readonly Finding[]) => ({
  ...withIsoTimes(cluster, 'createdAt', 'updatedAt'),
  tags: tagsFor(scope, cluster),
  restricted: cluster.restriction !== null,
  findings,
  nodes: cluster.nodes.map((node) => ({ ...node, leftovers: presentLeftovers(node.leftovers) })),
});

export const clusterValues = valuesAsShown(
  clusterSchema,
  (cluster: ClusterWithNodes) => presentCluster(EVERYTHING, cluster, []),
  ['tags'],
);
export const nodeValues = valuesAsShown(
  clusterSchema.shape.nodes.element,
  (node: ClusterWithNodes['nodes'][number]) => node,
);
