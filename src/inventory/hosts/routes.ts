import { Injectable } from '@nestjs/common';
import { error } from '../../kernel/finding.ts';
import { invalid } from '../../kernel/refusal.ts';
import { covers, type Scope } from '../../kernel/scope.ts';
import { DIRECT, type Route } from '../../platform/ssh/route.ts';
import { HostRefusal } from './host-session.ts';
import type { Place } from './rules/place.ts';

export interface OwnedRoute {
  readonly route: Route;
  /** null for the provider. */
  readonly customerId: string | null;
  /** For a route that leads to one host whatever the address: the host key that this host has proven to hold. */
  readonly hostKey?: string;
}

/** The routes of one kind. */
export interface RouteSource {
  /** @returns null if it has none with this id */
  find(id: string): Promise<OwnedRoute | null>;
  /** For routes that lead to one host each: where this customer's host with this key is. */
  placeOf?(customerId: string, hostKey: string): Promise<Required<Place> | null>;
}

export interface RoutedHost {
  readonly address: string;
  /** The id of a jump host or a tunnel; null if the host is reached directly. */
  readonly via: string | null;
}

/** Finds the route to a host. */
@Injectable()
export class Routes {
  private readonly sources: RouteSource[] = [];

  register(source: RouteSource): void {
    this.sources.push(source);
  }

  /**
   * Never falls back to a direct connection, on which the same address may be another customer's host.
   * @param customerId whose host it is; null for the provider's
   * @throws HostRefusal if there is no such route, or it is somebody else's
   */
  async to({ address, via }: RoutedHost, customerId: string | null): Promise<Route> {
    // Plans from before there were routes lack the field.
    if (!via) return DIRECT;
    const found = await this.find(via);
    if (found?.customerId === customerId) return found.route;
    throw new HostRefusal(error('route_missing', address));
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
  async tunnelsTo(customerId: string, hostKeys: readonly string[]): Promise<Required<Place>[]> {
    const places = this.sources.flatMap((source) => hostKeys.map(async (key) => source.placeOf?.(customerId, key)));
    return (await Promise.all(places)).flatMap((place) => place ?? []);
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
