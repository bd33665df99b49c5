import { Inject, Injectable, type OnApplicationShutdown } from '@nestjs/common';
import type { HostSession } from '../../inventory/hosts/host-session.ts';
import { ReachHosts, type HostRef } from '../../inventory/hosts/reach-hosts.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { ConnectionPool } from './connection-pool.ts';
import { ReadingSession } from './reading-session.ts';

/** The sessions in which votes are read. They share their connections, and end with the service. */
@Injectable()
export class ReadingSessions implements OnApplicationShutdown {
  private readonly connections: ConnectionPool;
  private readonly stopping = new AbortController();

  constructor(reach: ReachHosts, @Inject(CONFIG) config: Config, @Inject(CLOCK) clock: Clock) {
    this.connections = new ConnectionPool((host) => reach.connections([host]), clock, config.cadence.nodesEveryMs);
  }

  /** Aborts when the service stops. */
  get signal(): AbortSignal {
    return this.stopping.signal;
  }

  to(host: HostRef): HostSession {
    return new ReadingSession(host, this.connections.to(host), this.signal);
  }

  /** Call this after a reading. */
  async release(hosts: readonly HostRef[]): Promise<void> {
    await Promise.all(hosts.map((host) => this.connections.release(host)));
  }

  /** Call this instead in a process that does not watch these hosts, which would never close their connections. */
  async close(hosts: readonly HostRef[]): Promise<void> {
    await Promise.all(hosts.map((host) => this.connections.close(host)));
  }

  closeIdle(): Promise<void> {
    return this.connections.closeIdle();
  }

  async onApplicationShutdown(): Promise<void> {
    this.stopping.abort();
    await this.connections.closeAll();
  }
}
