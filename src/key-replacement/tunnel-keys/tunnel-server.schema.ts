import { z } from 'zod';
import { knownHosts } from '../../inventory/tunnels/enrolment-texts.ts';
import type { TunnelWithState } from '../../inventory/tunnels/tunnels.ts';
import { onHostOfTunnel } from '../../kernel/guarded-commands.ts';
import { withIsoTimes } from '../../kernel/iso-times.ts';
import { quoted } from '../../kernel/shell-word.ts';
import { type TunnelConfig, endpointText, type Endpoint } from '../../platform/config/tunnel-config.ts';
import { findingSchema, resource, time, uuid } from '../../platform/http/schemas.ts';
import type { ReplacementProgress } from './key-replacement.ts';
import { NODE_STATES, phaseOf, PHASES, stateOf, MOVE_STATES, moveStateOf } from './rules/progress.ts';
import { isoOrNull } from '../../kernel/time.ts';

export const forcedSwitch = z
  .strictObject({
    without: z
      .array(uuid)
      .max(2_500)
      .describe('The ids of the tunnels that may be locked out, and of the invitations that may be revoked.'),
  })
  .meta({ id: 'TunnelKeySwitch' });

const outdatedTunnel = resource('OutdatedTunnel', {
  id: uuid,
  customerId: uuid,
  hostname: z.string(),
  state: z
    .enum(NODE_STATES)
    .describe(
      '`failed` is tried again every five minutes, and `absent` when it connects. `locked-out`: it refuses the server’s key, and needs `command`.',
    ),
  finding: findingSchema.nullable().describe('Why it has failed.'),
  command: z.string().nullable().describe('To be run as root on a node that is locked out.'),
});

export const tunnelKeysSchema = resource('TunnelKeys', {
  fingerprint: z.string().describe('Of the key in use.'),
  replacedAt: time.nullable().describe('When the server last switched to new keys.'),
  phase: z
    .enum(PHASES)
    .nullable()
    .describe(
      '`installing`: nodes get the new keys, and the server still uses the old ones. `removing`: it has switched, and some nodes still trust the old keys. null: no replacement is under way.',
    ),
  tunnels: z.array(outdatedTunnel).describe('Those that this phase waits for.'),
  invitations: z
    .array(resource('AwaitedInvitation', { id: uuid, customerId: uuid, expiresAt: time }))
    .describe('The open ones that the switch waits for, because their commands contain the old key.'),
});

/** It only adds a key, so it locks no node out, however late it is run. The service then removes the former keys. */
const commandToTrust = (tunnelId: string, publicKey: string): string =>
  onHostOfTunnel(tunnelId, `echo ${quoted(knownHosts([publicKey]))} >>/etc/umpire-tunnel/known_hosts`);

const presentTunnel = (tunnel: TunnelWithState, publicKey: string) => {
  const { id, customerId, hostname, keyFailure } = tunnel;
  const state = stateOf(tunnel);
  const finding = state === 'failed' ? (keyFailure?.finding ?? null) : null;
  const command = state === 'locked-out' ? commandToTrust(id, publicKey) : null;
  return { id, customerId, hostname, state, finding, command };
};

export const presentProgress = ({ keys, outdated, invitations }: ReplacementProgress, inUse: TunnelConfig['key']) => ({
  fingerprint: keys.current[inUse].fingerprint,
  replacedAt: isoOrNull(keys.replacedAt),
  phase: phaseOf(keys.next !== null, outdated),
  tunnels: outdated.map((tunnel) => presentTunnel(tunnel, keys.current[inUse].publicKey)),
  invitations: invitations.map((invitation) => withIsoTimes(invitation, 'expiresAt')),
});

export const tunnelMove = z
  .strictObject({ customerId: uuid.optional().describe('Only the tunnels of this customer.') })
  .meta({ id: 'TunnelMove' });

const unmovedTunnel = resource('UnmovedTunnel', {
  id: uuid,
  customerId: uuid,
  hostname: z.string(),
  calls: z.string().nullable().describe('Its address. null until a node of an earlier version has been asked.'),
  state: z.enum(MOVE_STATES).describe('`failed` is tried again every five minutes, and `absent` when it connects.'),
  finding: findingSchema.nullable().describe('Why it has failed.'),
});

export const tunnelAddressSchema = resource('TunnelAddress', {
  address: z.string().describe('`UMPIRE_TUNNEL_ADDRESS`, with its port.'),
  tunnels: z.array(unmovedTunnel).describe('Those that are not known to use it.'),
});

const presentUnmoved = (tunnel: TunnelWithState, address: string) => {
  const { id, customerId, hostname, calledAddress = null, addressFailure } = tunnel;
  const state = moveStateOf(tunnel, address);
  const finding = state === 'failed' ? (addressFailure?.finding ?? null) : null;
  return { id, customerId, hostname, calls: calledAddress, state, finding };
};

export const presentAddress = (server: Endpoint, outdated: readonly TunnelWithState[]) => {
  const address = endpointText(server);
  return { address, tunnels: outdated.map((tunnel) => presentUnmoved(tunnel, address)) };
};
