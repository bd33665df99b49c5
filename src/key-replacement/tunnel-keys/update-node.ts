import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Visit } from '../../changes/engine/hosts/host-work.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { hostFailure } from '../../inventory/hosts/host-session.ts';
import type { HostRef } from '../../inventory/hosts/reach-hosts.ts';
import { CheckPermits } from '../../inventory/permits/check-permits.ts';
import { asEnrolled } from '../../inventory/tunnels/try-login.ts';
import { knownHosts } from '../../inventory/tunnels/enrolment-texts.ts';
import { keysIn, TunnelKeys, type KeySet } from '../../inventory/tunnels/tunnel-keys.ts';
import { type Tunnel, calling } from '../../inventory/tunnels/tunnel.entity.ts';
import { TunnelsStore } from '../../inventory/tunnels/tunnels.store.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import type { Finding } from '../../kernel/finding.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { TrustedKeysStore } from './trusted-keys.store.ts';
import { answer } from '../../corosync/facts/sections.ts';
import { endpointText, tunnelAddress, type Endpoint } from '../../platform/config/tunnel-config.ts';

/** For settings that somebody has edited. Such a node counts as calling another address. */
const UNREADABLE = 'an unknown address';

const fingerprintsIn = (keys: KeySet): string[] => keysIn(keys).map(({ fingerprint }) => fingerprint);

/** Changes what one node knows of the tunnel server. Repeating it does no harm. */
@Injectable()
export class UpdateNode {
  constructor(
    private readonly database: Database,
    private readonly store: TrustedKeysStore,
    private readonly tunnels: TunnelsStore,
    private readonly keys: TunnelKeys,
    private readonly clusters: ClustersStore,
    private readonly permits: CheckPermits,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** Makes it trust exactly the keys that the server has. */
  async trust(visit: Visit, tunnel: Tunnel, keys: KeySet): Promise<void> {
    const { id: tunnelId, customerId, hostname: name, fingerprint } = tunnel;
    const data = { tunnelId, name, fingerprint, trustedKeys: fingerprintsIn(keys) };
    const payload = { PAYLOAD_KNOWN_HOSTS: knownHosts(keysIn(keys).map(({ publicKey }) => publicKey)) };
    const missingWindow = await this.missingWindow(tunnel);
    if (missingWindow) return this.storeFailure(tunnel, missingWindow);
    try {
      await visit(await this.hostBehind(tunnel), async (session) => {
        await this.database.write((tx) =>
          this.audit.record(tx, THE_SERVICE, customerId, { kind: 'tunnel.key-change-begun', data }),
        );
        await session.change(SCRIPTS.trustTunnelKeys, { payload });
      });
    } catch (thrown) {
      return this.storeFailure(tunnel, hostFailure(thrown));
    }
    await this.database.write(async (tx) => {
      await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'tunnel.keys-changed', data });
      // A user may have begun a replacement or forced the switch meanwhile. The node is then due again.
      if (fingerprintsIn(await this.keys.hold(tx)).join() !== data.trustedKeys.join()) return;
      await this.tunnels.update(tx, tunnelId, { trustedKeys: keys.next ? 'current-and-next' : null, keyFailure: null });
    });
  }

  /** Asks the node what it calls if that is unknown, and otherwise moves it. */
  async address(visit: Visit, tunnel: Tunnel, server: Endpoint): Promise<void> {
    const finding = await (
      tunnel.calledAddress ? this.move(visit, tunnel, server) : this.readAddress(visit, tunnel)
    ).catch(hostFailure);
    if (!finding) return;
    const addressFailure = { finding, at: this.clock.now() };
    await this.database.write((tx) => this.tunnels.update(tx, tunnel.id, { addressFailure }));
  }

  private async readAddress(visit: Visit, tunnel: Tunnel): Promise<null> {
    const sections = await visit(await this.hostBehind(tunnel), (session) => session.read(SCRIPTS.lookTunnel));
    const { data } = tunnelAddress.safeParse(`[${answer(sections, 'host')}]:${answer(sections, 'port')}`);
    const calledAddress = data ? endpointText(data) : UNREADABLE;
    await this.database.write((tx) => this.tunnels.update(tx, tunnel.id, { calledAddress, addressFailure: null }));
    return null;
  }

  /** @returns why it cannot begin */
  private async move(visit: Visit, tunnel: Tunnel, server: Endpoint): Promise<Finding | null> {
    const missingWindow = await this.missingWindow(tunnel);
    if (missingWindow) return missingWindow;
    const args = [server.host, String(server.port)];
    await visit(await this.hostBehind(tunnel), (session) => session.change(SCRIPTS.moveTunnel, { args }));
    const { id: tunnelId, customerId, hostname: name, fingerprint } = tunnel;
    const data = { tunnelId, name, fingerprint, address: endpointText(server) };
    await this.database.write(async (tx) => {
      await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'tunnel.moved', data });
      await this.tunnels.update(tx, tunnelId, calling(server));
    });
    return null;
  }

  private async hostBehind(tunnel: Tunnel): Promise<HostRef> {
    return (await this.store.nodeBehind(this.database.read, tunnel.id)) ?? asEnrolled(tunnel);
  }

  /** @returns null unless the node is restricted, and no window is open */
  private async missingWindow({ id }: Tunnel): Promise<Finding | null> {
    const node = await this.store.nodeBehind(this.database.read, id);
    const cluster = node && (await this.clusters.find(this.database.read, EVERYTHING, node.clusterId));
    return cluster && ((await this.permits.windows([cluster]))[0] ?? null);
  }

  storeFailure({ id }: Tunnel, finding: Finding): Promise<void> {
    return this.database.write((tx) => this.tunnels.update(tx, id, { keyFailure: { finding, at: this.clock.now() } }));
  }
}
