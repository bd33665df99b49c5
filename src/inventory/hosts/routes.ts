import { Injectable } from '@nestjs/common';
import type { Chooser } from '../../kernel/chooser.ts';
import { error } from '../../kernel/finding.ts';
import { invalid } from '../../kernel/refusal.ts';
import { covers, type Scope } from '../../kernel/scope.ts';
import { OutgoingGuard } from '../../platform/outgoing/outgoing-guard.ts';
import { DIRECT, pinnedRoute, type Route } from '../../platform/ssh/route.ts';
import { HostRefusal } from './host-session.ts';
import type { SshEndpoint } from './rules/ssh-endpoint.ts';

export interface OwnedRoute {
  readonly route: Route;
  /** null for the provider. */
  readonly customerId: string | null;
  /** For a route that leads to one host whatever the address: the host key that this host has proven to hold. */
  readonly hostKey?: string;
  /** For a route that leads to a network: the address of its jump host. */
  readonly jumpAddress?: string;
}

/** The routes of one kind. */
export interface RouteSource {
  /** @returns null if it has none with this id */
  find(id: string): Promise<OwnedRoute | null>;
  /** For routes that lead to one host each: where this customer's host with this key is. */
  placeOf?(customerId: string, hostKey: string): Promise<Required<SshEndpoint> | null>;
}

export interface RoutedHost {
  readonly address: string;
  /** The id of a jump host or a tunnel; null if the host is reached directly. */
  readonly via: string | null;
}

/** Finds the route to a host. Every connection to one asks here, so this is where the guard applies. */
@Injectable()
export class Routes {
  private readonly sources: RouteSource[] = [];

  constructor(private readonly guard: OutgoingGuard) {}

  register(source: RouteSource): void {
    this.sources.push(source);
  }

  /**
   * Never falls back to a direct connection, on which the same address may be another customer's host.
   * @param customerId whose host it is; null for the provider's
   * @returns a route for one login or scan, because it may be bound to the addresses that the host has now
   * @throws HostRefusal if there is no such route, or it is somebody else's, or the chooser may not name this address
   */
  async to({ address, via }: RoutedHost, customerId: string | null, chooser: Chooser): Promise<Route> {
    const found: OwnedRoute | null = via ? await this.find(via) : { route: DIRECT, customerId };
    if (found?.customerId !== customerId) throw new HostRefusal(error('route_missing', address));
    if (chooser === 'provider' || (await this.startsAtCustomer(found, chooser))) return found.route;
    const verdict = await this.guard.check(address, chooser);
    if (verdict.kind === 'refused') throw new HostRefusal(error('address_not_allowed', address));
    return pinnedRoute(found.route, verdict.kind === 'allowed' ? verdict.addresses : []);
  }

  /** @throws a refusal unless a host of this owner may be given the route */
  async require(via: string | null | undefined, customerId: string | null): Promise<void> {
    if (via && (await this.find(via))?.customerId !== customerId)
      throw unknownRoute(customerId === null ? 'jump host of the provider' : 'jump host or tunnel of this customer');
  }

  /** Whose hosts the route leads to. @throws a refusal if the caller cannot see it */
  async ownerOf(scope: Scope, via: string): Promise<string | null> {
    const found = await this.find(via);
    if (found && covers(scope, found.customerId)) return found.customerId;
    throw unknownRoute('jump host or tunnel');
  }

  /** The key of the only host that the route leads to; null if it leads to a network. */
  async onlyHostKey(via: string | null): Promise<string | null> {
    return (via ? (await this.find(via))?.hostKey : null) ?? null;
  }

  /** The customer's tunnels whose hosts hold one of these keys. */
  async tunnelsTo(customerId: string, hostKeys: readonly string[]): Promise<Required<SshEndpoint>[]> {
    const places = this.sources.flatMap((source) => hostKeys.map(async (key) => source.placeOf?.(customerId, key)));
    return (await Promise.all(places)).flatMap((place) => place ?? []);
  }

  /** A jump host at an address that the chooser could not have named may be the provider's, whichever customer it serves. */
  private async startsAtCustomer({ route, jumpAddress }: OwnedRoute, chooser: 'node' | 'customer'): Promise<boolean> {
    if (jumpAddress === undefined) return route !== DIRECT;
    return (await this.guard.check(jumpAddress, chooser)).kind === 'allowed';
  }

  private async find(id: string): Promise<OwnedRoute | null> {
    for (const source of this.sources) {
      const found = await source.find(id);
      if (found) return found;
    }
    return null;
  }
}

const unknownRoute = (what: string) => invalid(error('reference_not_found', 'via', { what }));
