import { z } from 'zod';
import { withIsoTimes } from '../../kernel/iso-times.ts';
import { DAY_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { canDelete, label, pageOf, pageQuery, resource, time, uuid } from '../../platform/http/schemas.ts';
import { MAX_INVITATION_MS, INVITATION_STATES, type InvitationState } from './rules/enrolment.ts';
import type { TunnelWithState } from './tunnels.ts';
import { by } from '../../platform/http/filters.ts';

/** The login is percent-encoded ASCII. */
const PROXY = /^http:\/\/((?:[\w.~!$&*+,;=:-]|%[2-7][\da-f])+@)?([a-z\d.-]+|\[[\da-f:]+\])(:\d{1,5})?\/?$/i;

export const lineOptions = z.strictObject({
  nodes: z.int().min(1).max(32).default(2).describe('How many commands to make: one for each node.'),
  proxy: z
    .string()
    .max(500)
    .refine(
      (text) => PROXY.test(text) && URL.canParse(text),
      'must be http://HOST:PORT or http://USER:PASSWORD@HOST:PORT',
    )
    .optional()
    .describe('The HTTP proxy through which the nodes connect, as `http://[USER:PASSWORD@]HOST:PORT`.'),
});

const reusable = z.strictObject({
  hosts: z.int().min(1).max(1_000).default(20).describe('How many hosts may use it.'),
  validSeconds: z
    .int()
    .min(1)
    .max(MAX_INVITATION_MS / SECOND_MS)
    .default((7 * DAY_MS) / SECOND_MS)
    .describe('How long it works. Hosts that nobody has approved by then are dropped.'),
  arbiterId: uuid.optional().describe('For their clusters. By default as in `onboardings.create`.'),
});

export const newInvitation = lineOptions
  .extend({
    customerId: uuid.optional(),
    customer: label.optional().describe('Instead of `customerId`: a name. A new one is added, with the scope `admin`.'),
    reusable: reusable
      .optional()
      .describe('Instead of `nodes`: one command for all nodes of the customer. See `waitingClusters.list` for them.'),
    clusterId: uuid.optional().describe('The registered cluster that the nodes have joined; only for `revokeEarlier`.'),
    revokeEarlier: z
      .boolean()
      .optional()
      .describe('Revokes the customer’s earlier reusable invitations, or those with the same `clusterId`.'),
  })
  .refine(({ customerId, customer }) => (customerId === undefined) !== (customer === undefined), {
    path: ['customerId'],
    error: 'give either customer or customerId',
  })
  .refine((asked) => !asked.revokeEarlier || (asked.reusable ?? asked.clusterId) !== undefined, {
    path: ['revokeEarlier'],
    error: 'needs reusable or clusterId',
  })
  .meta({ id: 'NewInvitation' });
export type NewInvitation = z.output<typeof newInvitation>;

const tunnelState = z.enum(['connected', 'absent', 'contested']);
const suspended = z.boolean().describe('Whether it is refused since a restore, until `restore.keep` names it.');

export const tunnelSchema = resource('Tunnel', {
  id: uuid.describe('Give it as `via` to reach the node.'),
  customerId: uuid,
  invitationId: uuid,
  hostname: z.string(),
  address: z.string().describe('The node’s own main address, as it has reported it.'),
  sshPort: z.int(),
  outsideAddress: z
    .string()
    .nullable()
    .default(null)
    .describe('Where it connected from when it enrolled, if that is known.'),
  fingerprint: z.string().describe('Of the node’s SSH host key. The node has proven that it holds this key.'),
  credentialId: uuid.describe('The credential whose key the node has authorised.'),
  state: tunnelState.describe(
    '`contested`: two hosts with the same key keep replacing each other, so neither is used.',
  ),
  wasUsed: z.boolean().describe('Whether a registered node has had it as its route. This is set with a short delay.'),
  waits: z.boolean().describe('Whether it has used a reusable invitation, and its cluster has not been approved yet.'),
  suspended,
  canDelete,
  version: z.int(),
  enrolledAt: time,
});
export const tunnelQuery = pageQuery.extend({ ...by.customer, ...by.state(tunnelState) });
export const tunnelPageSchema = pageOf(tunnelSchema);

const invitation = {
  id: uuid,
  customerId: uuid,
  tokenId: uuid.nullable().describe('The token, or the user of the identity provider, that has made it.'),
  state: z.enum(INVITATION_STATES).describe('Only with an `open` one can a further host enrol.'),
  suspended,
  reusable: z.boolean().describe('Whether all nodes run the same command.'),
  nodes: z.int().describe('For how many hosts it was made.'),
  unusedLines: z.int().describe('How many further hosts could enrol.'),
  expiresAt: time,
  version: z.int(),
  tunnels: z.array(tunnelSchema).describe('Of the nodes that have enrolled, oldest first.'),
};
export const invitationSchema = resource('Invitation', invitation);
export const invitationQuery = pageQuery.extend({ ...by.customer, ...by.state(z.enum(INVITATION_STATES)) });
export const invitationPageSchema = pageOf(invitationSchema);
export const issuedInvitationSchema = resource('IssuedInvitation', {
  ...invitation,
  lines: z.array(z.string()).describe('To be run as root: one for each node, or a reusable one for all.'),
  oneWordLines: z
    .array(z.string())
    .describe('The same with only letters, digits, `-` and `_`; see /manual/how-to/many-sites#run-them-on-the-nodes.'),
});

export const presentTunnel = (tunnel: TunnelWithState) => ({
  ...withIsoTimes(tunnel, 'enrolledAt'),
  waits: Boolean(tunnel.waitsUntil),
  suspended: Boolean(tunnel.isSuspended),
});

export interface Invitation {
  readonly id: string;
  readonly customerId: string;
  /** Who has made it. */
  readonly tokenId: string | null;
  readonly state: InvitationState;
  readonly suspended: boolean;
  readonly reusable: boolean;
  /** For how many hosts it was made. */
  readonly nodes: number;
  readonly unusedLines: number;
  readonly expiresAt: Instant;
  readonly version: number;
  /** Of the nodes that have enrolled, oldest first. */
  readonly tunnels: readonly TunnelWithState[];
}

export const presentInvitation = ({ tunnels, ...rest }: Invitation) => ({
  ...withIsoTimes(rest, 'expiresAt'),
  tunnels: tunnels.map(presentTunnel),
});
