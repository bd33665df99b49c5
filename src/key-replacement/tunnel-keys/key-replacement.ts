import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { FreezeStore } from '../../changes/freeze/freeze.store.ts';
import { TunnelAccess } from '../../inventory/tunnels/tunnel-access.ts';
import { TunnelKeys, type KeyPairs, type KeySet } from '../../inventory/tunnels/tunnel-keys.ts';
import { Tunnels, type TunnelWithState } from '../../inventory/tunnels/tunnels.ts';
import type { Actor } from '../../kernel/actor.ts';
import { conflict } from '../../kernel/refusal.ts';
import { Clock } from '../../kernel/time.ts';
import { generateSshKey } from '../../platform/crypto/ssh-keys.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { TrustedKeysStore, type OpenInvitation } from './trusted-keys.store.ts';
import { TunnelsStore } from '../../inventory/tunnels/tunnels.store.ts';
import { endpointText, type Endpoint } from '../../platform/config/tunnel-config.ts';
import { Invitations } from '../../inventory/tunnels/invitations.ts';

export interface ReplacementProgress {
  readonly keys: KeySet;
  /** The tunnels whose nodes do not trust exactly these keys. */
  readonly outdated: readonly TunnelWithState[];
  /** Those that the switch waits for. */
  readonly invitations: readonly OpenInvitation[];
}

const fingerprintsOf = ({ first, second }: KeyPairs): string[] => [first.fingerprint, second.fingerprint];

/**
 * Replaces both keys of the tunnel server: nodes get the next keys, the server switches to them, and nodes lose the former ones. It also
 * moves tunnels to the address that the server has now. These are the changes of the records, each in one transaction.
 * `ContinueReplacement` does the rest, in any process and at any time.
 */
@Injectable()
export class KeyReplacement {
  constructor(
    private readonly database: Database,
    private readonly store: TrustedKeysStore,
    private readonly keys: TunnelKeys,
    private readonly records: TunnelsStore,
    private readonly tunnels: Tunnels,
    private readonly access: TunnelAccess,
    private readonly invitations: Invitations,
    private readonly freezes: FreezeStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  async progress(): Promise<ReplacementProgress> {
    const { read } = this.database;
    const keys = await this.keys.all(read);
    const invitations = keys.next ? await this.store.openInvitations(read, this.clock.now()) : [];
    const outdated = await this.tunnels.withStates(await this.store.outdated(read, keys.next !== null));
    return { keys, outdated, invitations };
  }

  /** Creates the next keys, unless there are some. @throws a refusal: `service_frozen` */
  async begin(actor: Actor): Promise<void> {
    const next = { first: await generateSshKey(''), second: await generateSshKey('') };
    await this.change(async (tx, keys) => {
      await this.store.clearFailures(tx);
      if (keys.next) return;
      await this.store.forgetNextKeys(tx);
      await this.keys.storeNext(tx, next);
      const data = { fingerprints: fingerprintsOf(next) };
      await this.audit.record(tx, actor, null, { kind: 'tunnel-keys.replacement-begun', data });
    });
  }

  /** Makes the nodes that have failed due at once. @throws a refusal: `service_frozen` */
  retry(actor: Actor): Promise<void> {
    return this.change(async (tx) => {
      await this.store.clearFailures(tx);
      await this.audit.record(tx, actor, null, { kind: 'tunnel-keys.retried', data: {} });
    });
  }

  /**
   * Makes the next keys the current ones, unless that has happened.
   * @param without the ids of the tunnels that may be locked out, and of the invitations that may be revoked
   * @throws a refusal: `tunnel_keys_still_needed` if there are others, or `service_frozen`
   */
  async switchKeys(actor: Actor, without: readonly string[]): Promise<void> {
    await this.change(async (tx, { next }) => {
      if (!next) return;
      const requireNamed = (ids: readonly string[]): void => {
        if (ids.some((id) => !without.includes(id))) throw conflict('tunnel_keys_still_needed');
      };
      // Invitations first: a host that enrols meanwhile then has either its line or its tunnel among these.
      const invitations = (await this.store.openInvitations(tx, this.clock.now())).map(({ id }) => id);
      requireNamed(invitations);
      for (const invitationId of invitations)
        await this.invitations.revokeLines(tx, actor, { invitationId }, 'tunnel keys replaced');
      const lockedOut = (await this.store.outdated(tx, true)).map(({ id }) => id);
      requireNamed(lockedOut);
      await this.keys.switchTo(tx, next, this.clock.now());
      await this.store.switchKeys(tx);
      await this.store.clearFailures(tx);
      const data = { fingerprints: fingerprintsOf(next), lockedOut };
      await this.audit.record(tx, actor, null, { kind: 'tunnel-keys.switched', data });
    });
    await this.access.offerCurrentKey();
  }

  /** The tunnels that are not known to call this address. */
  async unmoved(server: Endpoint): Promise<TunnelWithState[]> {
    return this.tunnels.withStates(await this.store.notCalling(this.database.read, endpointText(server)));
  }

  /** Makes the moves to this address due at once, also those that have failed. @throws a refusal: `service_frozen` */
  requestMove(actor: Actor, server: Endpoint, customerId: string | undefined): Promise<void> {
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

  private change(work: (tx: Transaction, keys: KeySet) => Promise<void>): Promise<void> {
    return this.database.write(async (tx) => {
      await this.freezes.requireNone(tx);
      await work(tx, await this.keys.hold(tx));
    });
  }
}
