import { Injectable, type BeforeApplicationShutdown, type OnApplicationBootstrap } from '@nestjs/common';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { Clock, plus, type Instant } from '../../kernel/time.ts';
import { Loops, type Repeat } from '../../platform/clock/loops.ts';
import { Database } from '../../platform/database/database.ts';
import { InvitationsStore } from './invitations.store.ts';
import { UNUSED_MS } from './rules/enrolment.ts';
import { TunnelAccess } from './tunnel-access.ts';
import { TunnelsStore } from './tunnels.store.ts';
import { Tunnels } from './tunnels.ts';

/**
 * Deletes the tunnels that no node uses, and closes those that were deleted or suspended. It compares the tables, because nodes disappear in many ways
 * and in any process.
 */
@Injectable()
export class SweepTunnels implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly repeat: Repeat;

  constructor(
    private readonly database: Database,
    private readonly store: TunnelsStore,
    private readonly invitations: InvitationsStore,
    private readonly tunnels: Tunnels,
    private readonly access: TunnelAccess,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('sweep-tunnels', () => this.run());
  }

  onApplicationBootstrap(): void {
    this.repeat.start();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.repeat.stop();
  }

  private async run(): Promise<void> {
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
        await this.tunnels.remove(tx, THE_SERVICE, tunnel, tunnel.wasUsed ? 'no longer used' : 'never used');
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
