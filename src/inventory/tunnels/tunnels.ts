import { Injectable, type OnModuleInit } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { Customers } from '../../customers/customers.ts';
import type { Actor } from '../../kernel/actor.ts';
import type { Caller } from '../../kernel/caller.ts';
import { requireMatch } from '../../kernel/expected-version.ts';
import { conflict, notFound } from '../../kernel/refusal.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import type { TunnelState } from '../../platform/tunnel/tunnel-hub.ts';
import { InvitationsStore } from './invitations.store.ts';
import { TunnelAccess } from './tunnel-access.ts';
import type { Tunnel } from './tunnel.entity.ts';
import { TunnelsStore } from './tunnels.store.ts';

export interface TunnelWithState extends Tunnel {
  readonly state: TunnelState;
}

type Reason = 'requested' | 'customer deleted' | 'no longer used' | 'never used' | 'not approved';

/** The records of tunnels. Nothing here touches a host. */
@Injectable()
export class Tunnels implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly store: TunnelsStore,
    private readonly invitations: InvitationsStore,
    private readonly access: TunnelAccess,
    private readonly customers: Customers,
    private readonly audit: AuditStore,
  ) {}

  onModuleInit(): void {
    this.customers.beforeDelete(async (tx, actor, customerId) => {
      await this.invitations.deleteLines(tx, { customerId });
      for (const tunnel of await this.store.matching(tx, { customerId }))
        await this.remove(tx, actor, tunnel, 'customer deleted');
    });
  }

  /** @throws a problem: 404 */
  async get(scope: Scope, id: string): Promise<TunnelWithState> {
    const tunnel = await this.store.find(this.database.read, scope, id);
    if (!tunnel) throw notFound('tunnel');
    const [state = 'absent'] = await this.access.states([id]);
    return { ...tunnel, state };
  }

  async withStates(tunnels: readonly Tunnel[]): Promise<TunnelWithState[]> {
    const states = await this.access.states(tunnels.map(({ id }) => id));
    return tunnels.map((tunnel, index) => ({ ...tunnel, state: states[index] ?? 'absent' }));
  }

  /** @throws a problem: `tunnel_in_use`; 404, 412 and 428 as for every DELETE */
  async delete({ scope, actor }: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      const tunnel = await this.store.find(tx, scope, id);
      if (!tunnel) throw notFound('tunnel');
      requireMatch(ifMatch, tunnel.version);
      if (await this.store.isInUse(tx, id)) throw conflict('tunnel_in_use');
      await this.remove(tx, actor, tunnel, 'requested');
    });
    this.access.live?.remove(id);
  }

  /** From now on it leads nowhere. `SweepTunnels` closes its connection. */
  async remove(tx: Transaction, actor: Actor, tunnel: Tunnel, reason: Reason): Promise<void> {
    const { id: tunnelId, customerId, hostname: name, fingerprint } = tunnel;
    if (!(await this.store.delete(tx, tunnelId))) return;
    const data = { tunnelId, name, fingerprint, reason };
    await this.audit.record(tx, actor, customerId, { kind: 'tunnel.deleted', data });
  }
}
