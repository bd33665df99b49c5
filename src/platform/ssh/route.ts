import { connect } from 'node:net';
import type { Duplex } from 'node:stream';
import type { HostAddress } from '../../kernel/names.ts';
import { pinnedLookup, type ResolvedAddress } from '../outgoing/network.ts';
import { SshFailure } from './ssh-failure.ts';

/** A way to hosts. It grants reach, never trust: the login inside its stream checks the pinned host key as on any other. */
export interface Route {
  /** An address means something only together with this. */
  readonly id: string;
  /**
   * @param signal aborts when the caller has stopped waiting
   * @throws SshFailure
   */
  open(address: HostAddress, port: number, signal: AbortSignal): Promise<Duplex>;
  /** The pause between the logins of a job that waits for this route to come back. Without it, no job waits. */
  readonly retryMs?: number;
  /** Asked when `open` has not returned by the caller's deadline. @returns null unless the route itself is what does not answer */
  timedOut?(address: HostAddress): SshFailure | null;
}

/** Where an sshd is reached. */
export interface SshPlace {
  readonly address: HostAddress;
  readonly port: number;
  /** Direct by default. */
  readonly route?: Route | undefined;
}

export const keyOf = ({ route = DIRECT, address, port }: SshPlace): string => `${route.id} ${address} ${port}`;

export const DIRECT: Route = {
  id: 'direct',
  // Without noDelay, Nagle's algorithm holds small packets back for an acknowledgement that comes 40 ms later.
  open: (host, port) => Promise.resolve(connect({ host, port, noDelay: true })),
};

/** The same route, to these addresses of the host only: nobody resolves its name again. */
export const pinnedRoute = (route: Route, addresses: readonly ResolvedAddress[]): Route => ({
  id: route.id,
  ...(route.retryMs !== undefined && { retryMs: route.retryMs }),
  timedOut: (host) => route.timedOut?.(host) ?? null,
  open: async (host, port, signal) => {
    const [first] = addresses;
    if (!first) throw new SshFailure('ssh_unreachable', host, { reason: 'the name cannot be resolved' });
    if (route !== DIRECT) return route.open(first.address as HostAddress, port, signal);
    return connect({ host, port, noDelay: true, lookup: pinnedLookup(addresses) });
  },
});
