import {
  Injectable,
  type OnModuleInit,
  type BeforeApplicationShutdown,
  type OnApplicationBootstrap,
} from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { Customers } from '../../customers/customers.ts';
import { type Actor, THE_SERVICE } from '../../kernel/actor.ts';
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
import { Clock, plus, type Instant } from '../../kernel/time.ts';
import { Loops, type Repeat } from '../../platform/clock/loops.ts';
import { UNUSED_MS } from './rules/enrolment.ts';

export interface TunnelWithState extends Tunnel {
  readonly state: TunnelState;
}

type Reason = 'requested' | 'customer deleted' | 'no longer used' | 'never used' | 'not approved';

/** The records of tunnels. Nothing here touches a host. */
@Injectable()
export class Tunnels implements OnModuleInit, OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly repeat: Repeat;

  constructor(
    private readonly database: Database,
    private readonly store: TunnelsStore,
    private readonly invitations: InvitationsStore,
    private readonly access: TunnelAccess,
    private readonly customers: Customers,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('sweep-tunnels', () => this.sweep());
  }

  onModuleInit(): void {
    this.customers.beforeDelete(async (tx, actor, customerId) => {
      await this.invitations.deleteLines(tx, { customerId });
      for (const tunnel of await this.store.matching(tx, { customerId }))
        await this.remove(tx, actor, tunnel, 'customer deleted');
    });
  }

  onApplicationBootstrap(): void {
    this.repeat.start();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.repeat.stop();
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

  /** From now on it leads nowhere. `sweep` closes its connection. */
  async remove(tx: Transaction, actor: Actor, tunnel: Tunnel, reason: Reason): Promise<void> {
    const { id: tunnelId, customerId, hostname: name, fingerprint } = tunnel;
    if (!(await this.store.delete(tx, tunnelId))) return;
    const data = { tunnelId, name, fingerprint, reason };
    await this.audit.record(tx, actor, customerId, { kind: 'tunnel.deleted', data });
  }

  /**
   * Deletes the tunnels that no node uses, and closes those that were deleted or suspended. It compares the tables, because nodes disappear in many ways
   * and in any process.
   */
  private async sweep(): Promise<void> {
    await this.access.offerCurrentKey();
    const before = plus(this.clock.now(), -UNUSED_MS);
    for (const { id } of await this.store.newlyUsed(this.database.read))
      await this.database.write((tx) => this.store.update(tx, id, { wasUsed: true }));
    await this.deleteAbandoned(before);
    if (await this.invitations.hasLinesExpired(this.database.read, before))
      await this.database.write((tx) => this.invitations.deleteLinesExpired(tx, before));
    await this.closeDeleted();
  }

  private async deleteAbandoned(before: Instant): Promise<void> {
    if ((await this.store.abandoned(this.database.read, before)).length === 0) return;
    await this.database.write(async (tx) => {
      for (const tunnel of await this.store.abandoned(tx, before))
        await this.remove(tx, THE_SERVICE, tunnel, tunnel.wasUsed ? 'no longer used' : 'never used');
    });
  }

  private async closeDeleted(): Promise<void> {
    const { live } = this.access;
    // In this order, so that a tunnel that enrols meanwhile stays.
    const connected = live?.ids() ?? [];
    const admitted = await this.store.admittedIds(this.database.read);
    for (const id of connected) if (!admitted.has(id)) live?.remove(id);
  }
}
