import { isIP } from 'node:net';
import { hostAddress, usualAddress } from '../../kernel/names.ts';
import { MAX_PORT, readBy } from './values.ts';

const DEFAULT_PORT = 443;

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** As in `UMPIRE_TUNNEL_ADDRESS`, but always with the port. */
export const endpointText = ({ host, port }: Endpoint): string => `${host.includes(':') ? `[${host}]` : host}:${port}`;

/** Without a host, all addresses. */
export interface ListenAddress {
  readonly host?: string;
  readonly port: number;
}

/** The tunnel server of this process, with the address at which its listener waits for nodes. */
export interface ServerHere extends ListenAddress {
  readonly runs: 'here';
  /** Where systemd starts the listener. Without it, the listener is a child process. */
  readonly listenerSocket?: string;
  /** The private port. There is none unless there are other processes. */
  readonly forProcesses?: ListenAddress;
}

export interface TunnelConfig {
  /** What nodes call. */
  readonly address: Endpoint;
  /** Which of the two keys that nodes accept is in use. */
  readonly key: 'first' | 'second';
  /** Either this process runs the tunnel server, or it reaches the private port of the one that does. */
  readonly server: ServerHere | ({ readonly runs: 'elsewhere' } & Endpoint);
}

export const tunnelAddress = readBy((text): Endpoint | null => {
  const [, inBrackets, plain, digits] = /^(?:\[(.+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(text) ?? [];
  const host = hostAddress(usualAddress(inBrackets ?? plain ?? ''));
  const port = Number(digits ?? DEFAULT_PORT);
  return host.ok && port >= 1 && port <= MAX_PORT ? { host: host.value, port } : null;
}, 'must be NAME or NAME:PORT, for example umpire.example:2222');

interface Values {
  readonly UMPIRE_TUNNEL_ADDRESS?: Endpoint | undefined;
  readonly UMPIRE_TUNNEL_LISTEN?: Endpoint | undefined;
  readonly UMPIRE_TUNNEL_SERVER?: string | undefined;
  readonly UMPIRE_TUNNEL_PRIVATE_PORT: number;
  readonly UMPIRE_TUNNEL_SOCKET?: string | undefined;
  readonly UMPIRE_TUNNEL_KEY: TunnelConfig['key'];
  readonly UMPIRE_ROLE: string;
}

/** A name may lead here through a load balancer or in several networks, so only an address narrows where the port is open. */
const privateAddressOf = ({
  UMPIRE_TUNNEL_SERVER: host = '',
  UMPIRE_TUNNEL_PRIVATE_PORT: port,
}: Values): ListenAddress => (isIP(host) !== 0 || host === 'localhost' ? { host, port } : { port });

const serverOf = (values: Values, address: Endpoint): TunnelConfig['server'] => {
  const { UMPIRE_TUNNEL_LISTEN: own, UMPIRE_TUNNEL_SERVER: host, UMPIRE_TUNNEL_SOCKET: listenerSocket } = values;
  if (host && !own) return { runs: 'elsewhere', host, port: values.UMPIRE_TUNNEL_PRIVATE_PORT };
  const hasOthers = host !== undefined || values.UMPIRE_ROLE !== 'all';
  const forProcesses = hasOthers ? privateAddressOf(values) : undefined;
  return { runs: 'here', port: address.port, ...own, listenerSocket, forProcesses };
};

export const tunnelsOf = (values: Values): TunnelConfig | null => {
  const { UMPIRE_TUNNEL_ADDRESS: address, UMPIRE_TUNNEL_KEY: key } = values;
  return address ? { address, key, server: serverOf(values, address) } : null;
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
