import { addAbortListener } from 'node:events';
import { Injectable } from '@nestjs/common';
import { fail, succeed, type Result } from '../../kernel/finding.ts';
import type { HostAddress } from '../../kernel/names.ts';
import { sideBySide } from '../../platform/side-by-side.ts';
import type { HostConnections } from '../../platform/ssh/host-connections.ts';
import { SshFailure } from '../../platform/ssh/ssh-failure.ts';
import { hostFailure, HostSession } from './host-session.ts';
import { Installation } from './installation.ts';
import { ReachHosts, type HostRef } from './reach-hosts.ts';

type SessionOf = (hostId: string, subject: string) => HostSession;

/** More would only wait for their turn (`LoginLines`). Few items share one login, because a host may limit the rate of connections. */
const LOGINS = { most: 4, oneForEach: 8 };

/** Reads hosts outside a job. The sessions cannot change anything. */
@Injectable()
export class ReadHosts {
  constructor(
    private readonly reach: ReachHosts,
    private readonly installation: Installation,
  ) {}

  /**
   * Logs in to a host, reads, and logs out.
   * @param until a host that has not answered by then counts as unreachable
   * @param kept a connection to use instead, which stays open unless `until` ends the reading
   */
  one<T>(
    host: HostRef,
    until: AbortSignal,
    read: (session: HostSession) => Promise<T>,
    kept?: HostConnections<string>,
  ): Promise<Result<T>> {
    const readIt = (sessionOf: SessionOf): Promise<T> => read(sessionOf(host.id, host.address));
    return resultOf(host, until, kept ? this.over(kept, until, readIt) : this.many([host], until, readIt));
  }

  /** The same for several hosts, each of which is dialled on first use. */
  async many<T>(hosts: readonly HostRef[], until: AbortSignal, read: (sessionOf: SessionOf) => Promise<T>): Promise<T> {
    await using connections = this.reach.connections(hosts);
    return await this.over(connections, until, read);
  }

  /**
   * Reads many things on one host, over a few logins. Each login runs one command at a time, which every `MaxSessions` allows.
   * @returns the results in the order of the items, or the first failure
   */
  async each<T, R>(
    host: HostRef,
    until: AbortSignal,
    items: readonly T[],
    read: (item: T, session: HostSession) => Promise<R>,
  ): Promise<Result<R[]>> {
    await using closing = new AsyncDisposableStack();
    const length = Math.min(LOGINS.most, Math.ceil(items.length / LOGINS.oneForEach));
    const idle = Array.from({ length }, () => closing.use(this.reach.connections([host])));
    const readOne = (item: T): Promise<R> => {
      const login = idle.pop()!;
      const reading = this.over(login, until, (sessionOf) => read(item, sessionOf(host.id, host.address)));
      return reading.finally(() => idle.push(login));
    };
    return await resultOf(host, until, sideBySide(items, Math.max(1, length), readOne));
  }

  private async over<T>(
    connections: HostConnections<string>,
    until: AbortSignal,
    read: (sessionOf: SessionOf) => Promise<T>,
  ): Promise<T> {
    const installation = await this.installation.id();
    until.throwIfAborted();
    using _closing = addAbortListener(until, () => void connections.closeAll());
    return await read((hostId, subject) => new HostSession(hostId, subject, connections, null, until, installation));
  }
}

const resultOf = async <T>(host: HostRef, until: AbortSignal, reading: Promise<T>): Promise<Result<T>> => {
  try {
    return succeed(await reading);
  } catch (thrown) {
    return fail(
      until.aborted ? new SshFailure('ssh_connect_timeout', host.address as HostAddress).finding : hostFailure(thrown),
    );
  }
};
