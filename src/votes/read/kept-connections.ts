import { Injectable, Scope, type OnApplicationShutdown } from '@nestjs/common';
import type { HostSession } from '../../inventory/hosts/host-session.ts';
import { ReachHosts, type HostRef } from '../../inventory/hosts/reach-hosts.ts';
import { ReadHosts } from '../../inventory/hosts/read-hosts.ts';
import type { Result } from '../../kernel/finding.ts';
import { Clock, MINUTE_MS } from '../../kernel/time.ts';
import { ConnectionPool } from './connection-pool.ts';

/** For a loop that visits hosts about once a minute. Each class that injects it gets connections of its own. */
@Injectable({ scope: Scope.TRANSIENT })
export class KeptConnections extends ConnectionPool implements OnApplicationShutdown {
  constructor(
    private readonly hosts: ReadHosts,
    reach: ReachHosts,
    clock: Clock,
  ) {
    super((host) => reach.connections([host]), clock, MINUTE_MS);
  }

  read<T>(host: HostRef, until: AbortSignal, read: (session: HostSession) => Promise<T>): Promise<Result<T>> {
    return this.hosts.one(host, until, read, this.to(host));
  }

  onApplicationShutdown(): Promise<void> {
    return this.closeAll();
  }
}
