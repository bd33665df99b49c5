import { Inject, Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { HostSession, type ReadOptions } from '../../inventory/hosts/host-session.ts';
import { ReachHosts, type HostRef } from '../../inventory/hosts/reach-hosts.ts';
import { Clock } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import type { Sections } from '../../corosync/facts/sections.ts';
import type { HostConnections } from '../../platform/ssh/host-connections.ts';
import type { Script } from '../../platform/ssh/script.ts';
import type { SshConnection } from '../../platform/ssh/ssh.ts';
import { ConnectionPool } from './connection-pool.ts';

/** What `sshd-stamp.sh` first printed over each connection. */
const firstStamps = new WeakMap<SshConnection, string>();

/**
 * Reads a host over a connection that stays open for days. It logs in again after the host's sshd has changed: otherwise a new host key
 * would be noticed only by the next job. It does the same if the node was restricted after the login.
 */
export class ReadingSession extends HostSession {
  private readonly connect: () => Promise<SshConnection>;

  constructor({ id, address }: HostRef, connections: HostConnections<string>, signal: AbortSignal) {
    super(id, address, connections, null, signal);
    this.connect = () => connections.to(id);
  }

  override async read(script: Script, options?: ReadOptions): Promise<Sections> {
    const connection = await this.connect();
    const sections = new Map(await super.read(script, options));
    if (sections.delete('ungated')) await this.logOut();
    const stamp = sections.get('sshd')?.stdout;
    if (stamp === undefined) return sections;
    if (firstStamps.getOrInsert(connection, stamp) !== stamp) await this.logOut();
    return sections;
  }
}

/** The sessions in which votes are read. They share their connections, and end with the service. */
@Injectable()
export class ReadingSessions implements OnApplicationShutdown {
  private readonly connections: ConnectionPool;
  private readonly stopping = new AbortController();

  constructor(reach: ReachHosts, @Inject(CONFIG) config: Config, clock: Clock) {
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
