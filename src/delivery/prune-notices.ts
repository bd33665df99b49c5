import { Injectable } from '@nestjs/common';
import { hasElapsed, isTrusted } from '../kernel/clock-change.ts';
import { Clock, DAY_MS, HOUR_MS, plus, type Instant } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { DeliveriesStore } from './deliveries.store.ts';

const KEPT_MS = 30 * DAY_MS;
/** Few enough that other writers hardly wait for the transaction. */
const AT_ONCE = 200;

@Injectable()
export class PruneNotices {
  private last: Instant | null = null;

  constructor(
    private readonly database: Database,
    private readonly deliveries: DeliveriesStore,
    private readonly clock: Clock,
  ) {}

  /** Deletes old notices at most once an hour, or again at once while there are more. */
  async run(): Promise<void> {
    const now = this.clock.now();
    if (!isTrusted(this.clock) || (this.last !== null && !hasElapsed(this.last, HOUR_MS, now))) return;
    const deleted = await this.database.write((tx) => this.deliveries.prune(tx, plus(now, -KEPT_MS), AT_ONCE));
    if (deleted < AT_ONCE) this.last = now;
  }
}
