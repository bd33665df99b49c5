import { lookup } from 'node:dns/promises';
import type { LookupFunction } from 'node:net';
import { networkInterfaces } from 'node:os';
import { ttlOf } from './name-ttl.ts';

export interface ResolvedAddress {
  readonly address: string;
  readonly family: number;
}

/** What this machine knows about its network. */
export interface Network {
  /** Every address of a name; rejects if there is none. */
  resolve(host: string): Promise<readonly ResolvedAddress[]>;
  /** The machine's own addresses, each with the prefix length of its subnet if that is known. */
  interfaces(): readonly { readonly address: string; readonly cidr: string | null }[];
  /** For how many seconds the addresses of a name may be cached; null if DNS does not know it. */
  ttlOf(name: string): Promise<number | null>;
}

/** Injection token: `@Inject(NETWORK) network: Network`. */
export const NETWORK = Symbol('Network');

export const SYSTEM_NETWORK: Network = {
  // getaddrinfo(3), as every other program on this machine resolves names.
  resolve: (host) => lookup(host, { all: true, order: 'verbatim' }),
  interfaces: () => Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []),
  ttlOf,
};

/** Resolves a name to the addresses that were checked, whatever DNS says by now. */
export const pinnedLookup =
  (addresses: readonly ResolvedAddress[]): LookupFunction =>
  (_host, { all }, answer) => {
    const [first] = addresses;
    // As after a real lookup, the caller has added its listeners before the connection can fail.
    setImmediate(() => (all ? answer(null, [...addresses]) : answer(null, first?.address ?? '', first?.family)));
  };
