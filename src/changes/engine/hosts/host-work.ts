import { addAbortListener, setMaxListeners } from 'node:events';
import { Injectable } from '@nestjs/common';
import { LeaseKeeper, guardUnder } from './lease-keeper.ts';
import { Leases } from './leases.ts';
import { FreezeWatch } from '../../freeze/freeze-watch.ts';
import { HostSession, type ChangeGuard } from '../../../inventory/hosts/host-session.ts';
import { Installation } from '../../../inventory/hosts/installation.ts';
import { ReachHosts, type HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import { Database } from '../../../platform/database/database.ts';

/** Logs in to a host, does something there, and logs out. */
export type Visit = <T>(host: HostRef, work: (session: HostSession) => Promise<T>) => Promise<T>;

export type SessionOf = (host: HostRef) => HostSession;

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
    await this.underLease(kind, id, stop, (guard, signal) => {
      const visit: Visit = (host, onHost) =>
        this.connected([host], guard, signal, async (sessionOf) => {
          await sessionOf(host).open();
          return onHost(sessionOf(host));
        });
      return work(visit, signal);
    });
  }

  /** The same, but all logins stay open until the work ends. @returns null if it did not begin, or ended early */
  together<T>(
    kind: string,
    id: string,
    hosts: readonly HostRef[],
    work: (sessionOf: SessionOf, ended: AbortSignal) => Promise<T>,
    stop = new AbortController().signal,
  ): Promise<T | null> {
    return this.underLease(kind, id, stop, (guard, signal) =>
      this.connected(hosts, guard, signal, (sessionOf) => work(sessionOf, signal)),
    );
  }

  private async underLease<T>(
    kind: string,
    id: string,
    stop: AbortSignal,
    work: (guard: ChangeGuard, signal: AbortSignal) => Promise<T>,
  ): Promise<T | null> {
    using freeze = this.freezes.guard();
    let signal = freeze.signal;
    try {
      await this.freezes.requireNone();
      const askedAt = performance.now();
      const lease = await this.leases.acquire(`${kind}-${id}`, id);
      if (!lease) return null;
      await using keeper = new LeaseKeeper(this.leases, lease, askedAt);
      signal = AbortSignal.any([stop, freeze.signal, keeper.signal]);
      // One listener for each host that is being visited.
      setMaxListeners(0, signal);
      return await work(guardUnder(keeper, this.database, this.freezes), signal);
    } catch (thrown) {
      if (!signal.aborted) throw thrown;
      return null;
    }
  }

  private async connected<T>(
    hosts: readonly HostRef[],
    guard: ChangeGuard,
    signal: AbortSignal,
    work: (sessionOf: SessionOf) => Promise<T>,
  ): Promise<T> {
    signal.throwIfAborted();
    await using connections = this.reach.connections(hosts);
    using _closing = addAbortListener(signal, () => void connections.closeAll());
    const installation = await this.installation.id();
    try {
      return await work(({ id, address }) => new HostSession(id, address, connections, guard, signal, installation));
    } finally {
      // An interruption is not a failure of the host.
      signal.throwIfAborted();
    }
  }
}
