import type { Sections } from '../../corosync/facts/sections.ts';
import { HostSession, type ReadOptions } from '../../inventory/hosts/host-session.ts';
import type { HostRef } from '../../inventory/hosts/reach-hosts.ts';
import type { HostConnections } from '../../platform/ssh/host-connections.ts';
import type { Script } from '../../platform/ssh/script.ts';
import type { SshConnection } from '../../platform/ssh/ssh.ts';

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
    if (!firstStamps.has(connection)) firstStamps.set(connection, stamp);
    if (firstStamps.get(connection) !== stamp) await this.logOut();
    return sections;
  }
}
