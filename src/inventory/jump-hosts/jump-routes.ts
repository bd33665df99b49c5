import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';
import { ReachHosts } from '../hosts/reach-hosts.ts';
import { Routes, type OwnedRoute, type RouteSource } from '../hosts/routes.ts';
import { JumpHostsStore } from './jump-hosts.store.ts';
import { JumpRoute } from './jump-route.ts';

/** The routes through jump hosts, one for each in this process. */
@Injectable()
export class JumpRoutes implements RouteSource, OnApplicationShutdown {
  /** By id and version: a corrected record gets a new login, while jobs finish over the old one. */
  private readonly known = new Map<string, JumpRoute>();

  constructor(
    private readonly database: Database,
    private readonly store: JumpHostsStore,
    private readonly reach: ReachHosts,
    routes: Routes,
  ) {
    routes.register(this);
  }

  async find(id: string): Promise<OwnedRoute | null> {
    const jumpHost = await this.store.find(this.database.read, EVERYTHING, id);
    if (!jumpHost) return null;
    const key = `${id} ${jumpHost.version}`;
    const route = this.known.getOrInsertComputed(
      key,
      () => new JumpRoute(jumpHost, () => this.reach.connections([{ ...jumpHost, via: null }])),
    );
    return { route, customerId: jumpHost.customerId, jumpAddress: jumpHost.address };
  }

  async onApplicationShutdown(): Promise<void> {
    await Promise.all([...this.known.values()].map((route) => route.close()));
  }
}
