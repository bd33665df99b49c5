import { z } from 'zod';
import type { TunnelWithState } from '../../inventory/tunnels/tunnels.ts';
import { endpointText, type Endpoint } from '../../platform/config/tunnel-config.ts';
import { findingSchema, resource, uuid } from '../../platform/http/schemas.ts';
import { MOVE_STATES, moveStateOf } from './rules/progress.ts';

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

const presentTunnel = (tunnel: TunnelWithState, address: string) => {
  const { id, customerId, hostname, calledAddress = null, addressFailure } = tunnel;
  const state = moveStateOf(tunnel, address);
  const finding = state === 'failed' ? (addressFailure?.finding ?? null) : null;
  return { id, customerId, hostname, calls: calledAddress, state, finding };
};

export const presentAddress = (server: Endpoint, outdated: readonly TunnelWithState[]) => {
  const address = endpointText(server);
  return { address, tunnels: outdated.map((tunnel) => presentTunnel(tunnel, address)) };
};
