import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Visit } from '../../changes/engine/hosts/host-work.ts';
import { FreezeStore } from '../../changes/freeze/freeze.store.ts';
import { answer } from '../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import { hostFailure } from '../../inventory/hosts/host-session.ts';
import { calling, type Tunnel } from '../../inventory/tunnels/tunnel.entity.ts';
import { TunnelsStore } from '../../inventory/tunnels/tunnels.store.ts';
import { Tunnels, type TunnelWithState } from '../../inventory/tunnels/tunnels.ts';
import { THE_SERVICE, type Actor } from '../../kernel/actor.ts';
import type { Finding } from '../../kernel/finding.ts';
import { Clock } from '../../kernel/time.ts';
import { endpointText, tunnelAddress, type Endpoint } from '../../platform/config/tunnel-config.ts';
import { Database } from '../../platform/database/database.ts';
import { TrustedKeysStore } from './trusted-keys.store.ts';
import { UpdateNode } from './update-node.ts';

/** For settings that somebody has edited. Such a node counts as calling another address. */
const UNREADABLE = 'an unknown address';

/** Moves tunnels to the address that the tunnel server has now. `ContinueReplacement` runs it, in any process and at any time. */
@Injectable()
export class AddressChange {
  constructor(
    private readonly database: Database,
    private readonly store: TrustedKeysStore,
    private readonly records: TunnelsStore,
    private readonly tunnels: Tunnels,
    private readonly nodes: UpdateNode,
    private readonly freezes: FreezeStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** The tunnels that are not known to call this address. */
  async outdated(server: Endpoint): Promise<TunnelWithState[]> {
    return this.tunnels.withStates(await this.store.notCalling(this.database.read, endpointText(server)));
  }

  /** Makes them due at once, also those that have failed. @throws a refusal: `service_frozen` */
  request(actor: Actor, server: Endpoint, customerId: string | undefined): Promise<void> {
    const address = endpointText(server);
    return this.database.write(async (tx) => {
      await this.freezes.requireNone(tx);
      for (const tunnel of await this.store.notCalling(tx, address)) {
        if (tunnel.customerId !== (customerId ?? tunnel.customerId)) continue;
        await this.records.update(tx, tunnel.id, { wantedAddress: address, addressFailure: null });
        if (tunnel.wantedAddress === address) continue;
        const data = { tunnelId: tunnel.id, name: tunnel.hostname, fingerprint: tunnel.fingerprint, address };
        await this.audit.record(tx, actor, tunnel.customerId, { kind: 'tunnel.move-requested', data });
      }
    });
  }

  /** Asks the node what it calls if that is unknown, and otherwise moves it. Repeating it does no harm. */
  async update(visit: Visit, tunnel: Tunnel, server: Endpoint): Promise<void> {
    const finding = await (tunnel.calledAddress ? this.move(visit, tunnel, server) : this.read(visit, tunnel)).catch(
      hostFailure,
    );
    if (!finding) return;
    const addressFailure = { finding, at: this.clock.now() };
    await this.database.write((tx) => this.records.update(tx, tunnel.id, { addressFailure }));
  }

  private async read(visit: Visit, tunnel: Tunnel): Promise<null> {
    const sections = await visit(await this.nodes.hostBehind(tunnel), (session) => session.read(SCRIPTS.lookTunnel));
    const { data } = tunnelAddress.safeParse(`[${answer(sections, 'host')}]:${answer(sections, 'port')}`);
    const calledAddress = data ? endpointText(data) : UNREADABLE;
    await this.database.write((tx) => this.records.update(tx, tunnel.id, { calledAddress, addressFailure: null }));
    return null;
  }

  /** @returns why it cannot begin */
  private async move(visit: Visit, tunnel: Tunnel, server: Endpoint): Promise<Finding | null> {
    const missingWindow = await this.nodes.missingWindow(tunnel);
    if (missingWindow) return missingWindow;
    const args = [server.host, String(server.port)];
    await visit(await this.nodes.hostBehind(tunnel), (session) => session.change(SCRIPTS.moveTunnel, { args }));
    const { id: tunnelId, customerId, hostname: name, fingerprint } = tunnel;
    const data = { tunnelId, name, fingerprint, address: endpointText(server) };
    await this.database.write(async (tx) => {
      await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'tunnel.moved', data });
      await this.records.update(tx, tunnelId, calling(server));
    });
    return null;
  }
}
