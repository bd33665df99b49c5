import { addAbortListener } from 'node:events';
import { Injectable } from '@nestjs/common';
import { fail, succeed, type Result } from '../../kernel/finding.ts';
import type { HostAddress } from '../../kernel/names.ts';
import { SshFailure } from '../../platform/ssh/ssh-failure.ts';
import { hostFailure, HostSession } from './host-session.ts';
import { Installation } from './installation.ts';
import { ReachHosts, type HostRef } from './reach-hosts.ts';

/** Reads hosts outside a job. The sessions have no permit to change anything. */
@Injectable()
export class ReadHosts {
  constructor(
    private readonly reach: ReachHosts,
    private readonly installation: Installation,
  ) {}

  /** Logs in to a host, reads, and logs out. @param until a host that has not answered by then counts as unreachable */
  async one<T>(host: HostRef, until: AbortSignal, read: (session: HostSession) => Promise<T>): Promise<Result<T>> {
    try {
      return succeed(await this.many([host], until, (sessionOf) => read(sessionOf(host.id, host.address))));
    } catch (thrown) {
      return fail(
        until.aborted
          ? new SshFailure('ssh_connect_timeout', host.address as HostAddress).finding
          : hostFailure(thrown),
      );
    }
  }

  /** The same for several hosts, each of which is dialled on first use. */
  async many<T>(
    hosts: readonly HostRef[],
    until: AbortSignal,
    read: (sessionOf: (hostId: string, subject: string) => HostSession) => Promise<T>,
  ): Promise<T> {
    const installation = await this.installation.id();
    until.throwIfAborted();
    await using connections = this.reach.connections(hosts);
    using _closing = addAbortListener(until, () => void connections.closeAll());
    return await read((hostId, subject) => new HostSession(hostId, subject, connections, null, until, installation));
  }
}
