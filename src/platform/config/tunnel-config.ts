import { z } from 'zod';
import { hostAddress, usualAddress } from '../../kernel/names.ts';

const DEFAULT_PORT = 443;

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

export interface TunnelConfig {
  /** What nodes call. */
  readonly address: Endpoint;
  /** Which of the two keys that nodes accept is in use. */
  readonly key: 'first' | 'second';
  /** Either this process runs the tunnel server, without a host on all addresses, or it reaches the process that does. */
  readonly server:
    | { readonly runs: 'here'; readonly host?: string; readonly port: number }
    | ({ readonly runs: 'elsewhere' } & Endpoint);
}

export const tunnelAddress = z.string().transform((text, context): Endpoint => {
  const [, inBrackets, plain, digits] = /^(?:\[(.+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(text) ?? [];
  const host = hostAddress(usualAddress(inBrackets ?? plain ?? ''));
  const port = Number(digits ?? DEFAULT_PORT);
  if (host.ok && port >= 1 && port <= 65_535) return { host: host.value, port };
  context.addIssue({ code: 'custom', message: 'must be NAME or NAME:PORT, for example umpire.example:2222' });
  return z.NEVER;
});

interface Values {
  readonly UMPIRE_TUNNEL_ADDRESS?: Endpoint | undefined;
  readonly UMPIRE_TUNNEL_LISTEN?: Endpoint | undefined;
  readonly UMPIRE_TUNNEL_SERVER?: Endpoint | undefined;
  readonly UMPIRE_TUNNEL_KEY: TunnelConfig['key'];
  readonly UMPIRE_ROLE: string;
}

export const tunnelsOf = (values: Values): TunnelConfig | null => {
  const { UMPIRE_TUNNEL_ADDRESS: address, UMPIRE_TUNNEL_LISTEN: listen, UMPIRE_TUNNEL_SERVER: other } = values;
  if (!address) return null;
  const key = values.UMPIRE_TUNNEL_KEY;
  if (other && !listen) return { address, key, server: { runs: 'elsewhere', ...other } };
  return { address, key, server: { runs: 'here', port: address.port, ...listen } };
};

export const tunnelProblems = (values: Values): string[] => {
  const isPlaced = (values.UMPIRE_TUNNEL_LISTEN ?? values.UMPIRE_TUNNEL_SERVER) !== undefined;
  if (!values.UMPIRE_TUNNEL_ADDRESS)
    return isPlaced ? ['UMPIRE_TUNNEL_ADDRESS must be set when UMPIRE_TUNNEL_LISTEN or UMPIRE_TUNNEL_SERVER is'] : [];
  if (isPlaced || values.UMPIRE_ROLE === 'all') return [];
  return [
    'UMPIRE_TUNNEL_LISTEN must be set in the one process that runs the tunnel server, and UMPIRE_TUNNEL_SERVER in all others',
  ];
};
