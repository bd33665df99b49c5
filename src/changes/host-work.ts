import { Injectable } from '@nestjs/common';
import { addAbortListener, setMaxListeners } from 'node:events';
import { FreezeWatch } from './freeze/freeze-watch.ts';
import { LeaseKeeper } from './lease-keeper.ts';
import { Leases } from './leases.ts';
import { HostSession } from '../inventory/hosts/host-session.ts';
import { Installation } from '../inventory/hosts/installation.ts';
import { ReachHosts, type HostRef } from '../inventory/hosts/reach-hosts.ts';
import { Database } from '../platform/database/database.ts';

/** Logs in to a host, does something there, and logs out. */
export type Visit = <T>(host: HostRef, work: (session: HostSession) => Promise<T>) => Promise<T>;

/** Changes hosts outside a job, with the same lease, fence and freeze switch. It has no undo. */
@Injectable()
export class HostWork {
  constructor(
    private readonly database: Database,
    private readonly leases: Leases,
    private readonly freezes: FreezeWatch,
    private readonly reach: ReachHosts,
    private readonly installation: Installation,
  ) {}

  /** Does nothing if another process has the lease. A freeze, a shutdown or the loss of the lease ends the work early. */
  async run(
    kind: string,
    id: string,
    stop: AbortSignal,
    work: (visit: Visit, ended: AbortSignal) => Promise<void>,
  ): Promise<void> {
    using freeze = this.freezes.guard();
    let signal = freeze.signal;
    try {
      await this.freezes.demandNone();
      const askedAt = performance.now();
      const lease = await this.leases.acquire(`${kind}-${id}`, id);
      if (!lease) return;
      await using keeper = new LeaseKeeper(this.leases, lease, askedAt);
      signal = AbortSignal.any([stop, freeze.signal, keeper.signal]);
      await work(this.visitUnder(keeper, signal), signal);
    } catch (thrown) {
      if (!signal.aborted) throw thrown;
    }
  }

  private visitUnder(keeper: LeaseKeeper, signal: AbortSignal): Visit {
    const demand = async () => {
      await keeper.demand(this.database.read);
      await this.freezes.demandNone();
    };
    const permit = { ...keeper.lease, demand };
    // One listener for each host that is being visited.
    setMaxListeners(0, signal);
    return async (host, work) => {
      signal.throwIfAborted();
      await using connections = this.reach.connections([host]);
      using _closing = addAbortListener(signal, () => void connections.closeAll());
      const session = new HostSession(host.id, host.address, connections, permit, signal, await this.installation.id());
      try {
        await session.open();
        return await work(session);
      } finally {
        // An interruption is not a failure of the host.
        signal.throwIfAborted();
      }
    };
  }
}
