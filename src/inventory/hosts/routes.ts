import { Injectable } from '@nestjs/common';
import { error } from '../../kernel/finding.ts';
import { DIRECT, type Route } from '../../platform/ssh/route.ts';
import { HostRefusal } from './host-session.ts';

export interface OwnedRoute {
  readonly route: Route;
  /** null for the provider. */
  readonly customerId: string | null;
}

/** The routes of one kind. */
export interface RouteSource {
  /** @returns null if it has none with this id */
  find(id: string): Promise<OwnedRoute | null>;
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
    for (const source of this.sources) {
      const found = await source.find(via);
      if (found?.customerId === customerId) return found.route;
    }
    throw new HostRefusal(error('route_missing', address));
  }
}
