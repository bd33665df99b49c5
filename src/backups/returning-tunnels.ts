import { setTimeout as sleep } from 'node:timers/promises';
import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { TunnelAccess } from '../inventory/tunnels/tunnel-access.ts';
import { TunnelsStore } from '../inventory/tunnels/tunnels.store.ts';
import { SECOND_MS, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';

/** A node gives up a call to a dead server after 20 s, and calls again within 10 s (`enrol.sh`). This allows for two such calls. */
const AFTER_START_MS = 60 * SECOND_MS;
const POLL_MS = 250;

/** Just after a start, no node with a tunnel can be read. */
@Injectable()
export class ReturningTunnels implements OnModuleInit {
  private startedAt = 0;

  constructor(
    private readonly database: Database,
    private readonly store: TunnelsStore,
    private readonly access: TunnelAccess,
    @Inject(CONFIG) private readonly config: Config,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.startedAt = this.clock.now();
  }

  /** Waits until the nodes of these clusters have connected, or have had the time to. */
  async wait(clusters: readonly ClusterWithNodes[], stop: AbortSignal): Promise<void> {
    if (!this.config.tunnels) return;
    const tunnels = await this.store.admittedIds(this.database.read);
    const used = clusters.flatMap(({ nodes }) => nodes.flatMap(({ via }) => (via && tunnels.has(via) ? [via] : [])));
    while (this.hasJustStarted() && (await this.access.states(used)).includes('absent'))
      await sleep(POLL_MS, undefined, { signal: stop });
  }

  /** A clock that is set back must not prolong the wait by as much. */
  private hasJustStarted(): boolean {
    return Math.abs(this.clock.now() - this.startedAt) < AFTER_START_MS;
  }
}
