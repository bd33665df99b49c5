import { isIP } from 'node:net';
import { MINUTE_MS } from '../../kernel/time.ts';
import { withinMs } from '../clock/within.ts';
import type { Config } from '../config/config.ts';
import { isAllowedAddress, type ProviderNetwork, type Purpose } from './allowed-address.ts';
import { SYSTEM_NETWORK, type Network, type ResolvedAddress } from './network.ts';

/** How long to wait for a resolver. */
const RESOLVE_MS = 5_000;

/** A refusal names no address, so that nobody can explore the provider's network with names. */
export type GuardVerdict =
  | { readonly kind: 'allowed'; readonly addresses: readonly ResolvedAddress[] }
  | { readonly kind: 'refused' }
  | { readonly kind: 'unresolved' };

export type GuardSettings = Pick<Config, 'webhookAllow' | 'customerRanges' | 'publicUrl' | 'tunnels'>;

/** Names or addresses. */
type HostSource = () => Promise<readonly string[]>;

/** Decides where a connection may go whose address the provider does not control. It sends nothing to that address. */
export class OutgoingGuard {
  readonly #settings: GuardSettings;
  readonly #network: Network;
  readonly #sources: HostSource[] = [];
  readonly #ownNames = new Map<string, { readonly at: number; readonly addresses: Promise<readonly string[]> }>();

  constructor(settings: GuardSettings, network: Network = SYSTEM_NETWORK) {
    this.#settings = settings;
    this.#network = network;
  }

  /** Registers more of the provider's hosts. */
  protect(source: HostSource): void {
    this.#sources.push(source);
  }

  /**
   * Resolves the host once. All its addresses must be allowed, because a single internal one is enough for an attack. Ask before each
   * connection, and connect only to the addresses in the verdict: DNS may answer differently a moment later.
   */
  async check(host: string, purpose: Purpose): Promise<GuardVerdict> {
    const [addresses, network] = await Promise.all([this.#resolve(host), this.#providerNetwork(purpose)]);
    if (addresses.length === 0) return { kind: 'unresolved' };
    const isAllowed = addresses.every(({ address }) => isAllowedAddress(address, purpose, network));
    return isAllowed ? { kind: 'allowed', addresses } : { kind: 'refused' };
  }

  async #providerNetwork(purpose: Purpose): Promise<ProviderNetwork> {
    const { webhookAllow, customerRanges } = this.#settings;
    const allowed = { allowedForWebhooks: webhookAllow, allowedForCustomers: customerRanges.allow };
    // The provider's own alerts must not wait for the names of its hosts.
    if (purpose === 'provider-webhook') return { ...allowed, hosts: [], ranges: [] };
    const interfaces = this.#network.interfaces();
    const named = await Promise.all((await this.#ownHosts()).map((host) => this.#addressesOfOwn(host)));
    return {
      ...allowed,
      hosts: [...interfaces.map(({ address }) => address), ...named.flat()],
      ranges: [...interfaces.flatMap(({ cidr }) => cidr ?? []), ...customerRanges.deny],
    };
  }

  /** Behind NAT, only the server's names lead to its public address. */
  async #ownHosts(): Promise<string[]> {
    const { publicUrl, tunnels } = this.#settings;
    const ofDashboard = URL.parse(publicUrl ?? '')?.hostname.replace(/^\[(.*)\]$/, '$1');
    const registered = await Promise.all(this.#sources.map((source) => source()));
    return [ofDashboard ?? [], tunnels?.address.host ?? [], ...registered].flat();
  }

  /** A name is looked up once a minute. While that fails, it keeps its last addresses. */
  #addressesOfOwn(host: string): Promise<readonly string[]> {
    const known = this.#ownNames.get(host);
    if (known && performance.now() - known.at < MINUTE_MS) return known.addresses;
    const addresses = this.#resolve(host).then((found) =>
      found.length > 0 ? found.map(({ address }) => address) : (known?.addresses ?? []),
    );
    this.#ownNames.set(host, { at: performance.now(), addresses });
    return addresses;
  }

  async #resolve(host: string): Promise<readonly ResolvedAddress[]> {
    const family = isIP(host);
    if (family !== 0) return [{ address: host, family }];
    return withinMs(RESOLVE_MS, this.#network.resolve(host)).catch(() => []);
  }
}
