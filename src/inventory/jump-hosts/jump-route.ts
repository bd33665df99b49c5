import type { Duplex } from 'node:stream';
import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import type { Finding } from '../../kernel/finding.ts';
import type { HostAddress } from '../../kernel/names.ts';
import type { HostConnections } from '../../platform/ssh/host-connections.ts';
import type { Route } from '../../platform/ssh/route.ts';
import { SshFailure } from '../../platform/ssh/ssh-failure.ts';
import { hostFailure } from '../hosts/host-session.ts';
import type { JumpHost } from './jump-host.entity.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';
import { ReachHosts } from '../hosts/reach-hosts.ts';
import { Routes, type OwnedRoute, type RouteSource } from '../hosts/routes.ts';
import { JumpHostsStore } from './jump-hosts.store.ts';

/** Long enough to bridge the steps of a discovery or a plan. Regular readings keep their streams open anyway. */
const IDLE_MS = 30_000;

/** The jump host reports these about the host behind it. */
const BEHIND_IT = new Set(['ssh_connection_refused', 'ssh_unreachable']);

/** All streams through one jump host share one login, which is opened on first use and closed once it is idle. */
export class JumpRoute implements Route {
  readonly id: string;
  /** `ufw limit` counts failed connections too, and rejects the sixth in 30 s. */
  readonly retryMs = 8_000;
  private connections: HostConnections<string> | null = null;
  /** The streams that are open or being opened. */
  private users = 0;
  private awaitingLogin = 0;
  private idle: NodeJS.Timeout | undefined;

  constructor(
    private readonly jumpHost: Pick<JumpHost, 'id' | 'name' | 'address'>,
    private readonly connect: () => HostConnections<string>,
  ) {
    this.id = jumpHost.id;
  }

  async open(address: HostAddress, port: number): Promise<Duplex> {
    clearTimeout(this.idle);
    this.users += 1;
    try {
      return (await this.forward(address, port)).once('close', () => this.release());
    } catch (thrown) {
      this.release();
      throw thrown;
    }
  }

  timedOut(address: HostAddress): SshFailure | null {
    if (this.awaitingLogin === 0) return null;
    return this.failure(address, new SshFailure('ssh_connect_timeout', this.jumpHost.address as HostAddress).finding);
  }

  /** Ends all streams too. */
  async close(): Promise<void> {
    clearTimeout(this.idle);
    const { connections } = this;
    this.connections = null;
    await connections?.closeAll();
  }

  private async forward(address: HostAddress, port: number): Promise<Duplex> {
    this.connections ??= this.connect();
    this.awaitingLogin += 1;
    const login = await this.connections
      .to(this.id)
      .catch((thrown: unknown) => Promise.reject(this.failure(address, hostFailure(thrown))))
      .finally(() => (this.awaitingLogin -= 1));
    return login.forward(address, port).catch((thrown: unknown) => {
      const cause = hostFailure(thrown);
      throw BEHIND_IT.has(cause.code) ? thrown : this.failure(address, cause);
    });
  }

  private release(): void {
    this.users -= 1;
    if (this.users === 0) this.idle = setTimeout(() => void this.close(), IDLE_MS).unref();
  }

  /** Its own code, because a refused key or connection would otherwise be blamed on the host behind it. */
  private failure(address: HostAddress, { code: reason, message: said }: Finding): SshFailure {
    return new SshFailure('jump_host_failed', address, { jumpHost: this.jumpHost.name, reason, said });
  }
}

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
