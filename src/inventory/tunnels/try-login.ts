import { Injectable } from '@nestjs/common';
import type { Finding } from '../../kernel/finding.ts';
import { Database } from '../../platform/database/database.ts';
import { hostFailure } from '../hosts/host-session.ts';
import { ReachHosts, type HostRef } from '../hosts/reach-hosts.ts';
import type { Tunnel } from './tunnel.entity.ts';
import { TunnelsStore } from './tunnels.store.ts';

/** A host that is in no cluster yet has the login of its enrolment, and has proven its key with each call. */
export const asEnrolled = ({ id, customerId, address, sshPort, credentialId, fingerprint }: Tunnel): HostRef => ({
  id,
  customerId,
  address,
  sshPort,
  credentialId,
  via: id,
  hostKeyId: '',
  confirmedKey: fingerprint,
});

/** Logs in to a host that runs an invitation command, which succeeds only if that works. Each method returns why it failed, or null. */
@Injectable()
export class TryLogin {
  constructor(
    private readonly database: Database,
    private readonly tunnels: TunnelsStore,
    private readonly reach: ReachHosts,
  ) {}

  /** With the key that the command has just added. */
  afterSetup(tunnel: Tunnel): Promise<Finding | null> {
    return this.attempt(asEnrolled(tunnel));
  }

  /** Over the route that Umpire normally uses. A host that is neither a node nor behind a tunnel is not tried. */
  async asUsual(fingerprint: string, tunnel: Tunnel | null): Promise<Finding | null> {
    const node = await this.tunnels.nodeOfHost(this.database.read, fingerprint, tunnel?.id);
    const host = node ?? (tunnel && asEnrolled(tunnel));
    return host && this.attempt(host);
  }

  private async attempt(host: HostRef): Promise<Finding | null> {
    await using connections = this.reach.connections([{ ...host, withNewLogin: true }]);
    return await connections.to(host.id).then(() => null, hostFailure);
  }
}
