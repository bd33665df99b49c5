import { isIP } from 'node:net';
import { MINUTE_MS } from '../../kernel/time.ts';
import { withinMs } from '../clock/within.ts';
import type { Config } from '../config/config.ts';
import type { Chooser } from '../../kernel/chooser.ts';
import { ipAddress, isAmong } from '../../kernel/ip-address.ts';
import { ipRange, isWithin } from '../../kernel/ip-range.ts';
import { SYSTEM_NETWORK, type Network, type ResolvedAddress } from './network.ts';
import { AllowedRanges, isPublicAddress } from './addresses.ts';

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

/** What a connection is for. The provider's own hosts may be anywhere, so only its webhooks are checked. */
export type Purpose = Exclude<Chooser, 'provider'> | 'provider-webhook';

/** The provider's network. Ranges are in CIDR. */
interface ProviderNetwork {
  /** The addresses of the server, the arbiters and their jump hosts. */
  readonly hosts: readonly string[];
  /** Ranges that count as private even if they are public. */
  readonly ranges: readonly string[];
  readonly allowedForCustomers: readonly string[];
  readonly allowedForWebhooks: readonly string[];
}

/** These end on the machine itself or on its link, where clouds also keep their metadata services. */
const LOCAL = ['0.0.0.0/8', '127.0.0.0/8', '169.254.0.0/16', '224.0.0.0/3', '::/96', 'fe80::/10', 'ff00::/8'];

/** Whether a connection may be opened to an IP address. */
const isAllowedAddress = (address: string, purpose: Purpose, network: ProviderNetwork): boolean => {
  if (ipAddress(address) === null) return false;
  if (purpose === 'provider-webhook') return isPublicAddress(address) || isIn(address, network.allowedForWebhooks);
  // A range for a VPN often contains the server too, so only an entry of its own allows such an address.
  if (isWithin(address, LOCAL) || isAmong(address, network.hosts))
    return isIn(address, network.allowedForCustomers.filter(isSingleAddress));
  if (purpose === 'node' || isIn(address, network.allowedForCustomers)) return true;
  return isPublicAddress(address) && !isIn(address, network.ranges);
};

const isIn = (address: string, ranges: readonly string[]): boolean => new AllowedRanges(ranges).has(address);

const isSingleAddress = (cidr: string): boolean => {
  const range = ipRange(cidr);
  return range !== null && range.first === range.last;
};
