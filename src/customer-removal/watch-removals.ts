import { Injectable } from '@nestjs/common';
import { LeaseKeeper } from '../changes/engine/hosts/lease-keeper.ts';
import { Leases } from '../changes/engine/hosts/leases.ts';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import { error } from '../kernel/finding.ts';
import { Refusal } from '../kernel/refusal.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { ContinueRemoval } from './continue-removal.ts';
import { UNDER_WAY, type CustomerRemoval } from './customer-removal.entity.ts';
import { CustomerRemovalsStore } from './customer-removals.store.ts';

const AT_ONCE = 4;

/** Continues the removals after each job. The loop finds those that an approval or a restart has left. */
@Injectable()
export class WatchRemovals {
  private readonly repeat: Repeat;

  constructor(
    private readonly database: Database,
    private readonly store: CustomerRemovalsStore,
    private readonly continuation: ContinueRemoval,
    private readonly leases: Leases,
    ends: JobEnds,
    loops: Loops,
  ) {
    this.repeat = loops.add('continue-removals', async (stop) => {
      const removals = await this.store.underWay(this.database.read);
      await this.repeat.each(removals, AT_ONCE, ({ id }) => this.underLease(id, stop));
    });
    ends.listen(() => this.wake());
  }

  wake(): void {
    void this.repeat.wake();
  }

  private async underLease(id: string, stop: AbortSignal): Promise<void> {
    const askedAt = performance.now();
    const lease = await this.leases.acquire(`customer-${id}`, id);
    if (!lease) return;
    await using keeper = new LeaseKeeper(this.leases, lease, askedAt);
    // Another process may have had the lease in between.
    const removal = await this.store.find(this.database.read, id);
    if (!removal || !UNDER_WAY.includes(removal.state)) return;
    const change = await this.outcomeOf(removal, AbortSignal.any([stop, keeper.signal]));
    await this.database.write(async (tx) => {
      await keeper.require(tx);
      await this.store.update(tx, { id }, change);
    });
  }

  /** After a refusal, only a person continues. Any other failure is tried again in the next round. */
  private async outcomeOf(removal: CustomerRemoval, signal: AbortSignal): Promise<Partial<CustomerRemoval>> {
    try {
      return { state: await this.continuation.run(removal, signal) };
    } catch (thrown) {
      if (!(thrown instanceof Refusal) || thrown.reason === 'unavailable' || signal.aborted) throw thrown;
      const causes = thrown.findings.length > 0 ? thrown.findings : [thrown.asFinding('customer')];
      return { state: 'stopped', findings: [...causes, error('removal_stopped', 'customer')] };
    }
  }
}
