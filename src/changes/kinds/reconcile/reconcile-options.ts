import { z } from 'zod';
import { restoreAfterSeconds } from '../../engine/config/config-change.ts';
import { acceptOddNodeRisk } from '../../steps/device/device-stages.ts';
import { watchdogOptions } from '../../steps/watchdogs/watchdogs.ts';
import { newDiscovery } from '../../../inventory/clusters/clusters.schema.ts';
import { named } from '../../../inventory/hosts/hosts.schema.ts';
import { hostAddress, hostKeyFingerprint } from '../../../kernel/names.ts';

const MAX_NODES = 32;

export const reconcileOptions = z.strictObject({
  deadNodes: z
    .array(z.union([z.string().trim().max(255), z.int()]))
    .max(MAX_NODES)
    .default([])
    .describe(
      'Nodes that are switched off and will never come back, each by its name, address, node id or inventory id. Their certificates are revoked, and they are taken out of corosync.conf if at least two nodes remain.',
    ),
  addresses: z
    .array(named(hostAddress, 'Where Umpire reaches a node by SSH.'))
    .max(MAX_NODES)
    .default([])
    .describe('SSH addresses of nodes, where these are not on record and the other nodes cannot vouch for them.'),
  otherNodes: newDiscovery.shape.otherNodes.describe(
    'The same for nodes that have an SSH port or a route of their own.',
  ),
  hostKeys: z
    .array(named(hostKeyFingerprint, 'In OpenSSH’s format: SHA256: and unpadded base64.'))
    .max(MAX_NODES)
    .default([])
    .describe('The SSH host keys of new or reinstalled nodes, which you have compared on these nodes.'),
  nodesWillChange: z
    .boolean()
    .default(false)
    .describe('Prepares the device for a node that is about to join, leave or change its address.'),
  to: z
    .enum(['own', 'shared'])
    .optional()
    .describe('Also moves the cluster to the customer’s own qnetd, or to the shared one.'),
  toArbiterId: z
    .uuid()
    .optional()
    .describe('Also moves the cluster to this arbiter: to the customer’s own qnetd there, if it has one.'),
  keepStockQnetd: z
    .boolean()
    .default(false)
    .describe('Keeps the stock qnetd and its CA on the arbiter, even if this cluster was its last client.'),
  oldHostIsOff: z
    .boolean()
    .default(false)
    .describe(
      'Confirms that the former host of the arbiter is off and stays off. Needed only if its certificate expires.',
    ),
  takeBack: z
    .boolean()
    .default(false)
    .describe('Takes the cluster back if it uses the qnetd of another provider or tool.'),
  acceptOddNodeRisk,
  restoreAfterSeconds,
  ...watchdogOptions,
});
export type ReconcileOptions = z.output<typeof reconcileOptions>;
