import type { Session, Database } from '../../../platform/database/database.ts';
import type { Lease } from '../records/job.entity.ts';
import { LEASE_MS, LeaseLost, RENEW_MS, type Leases } from './leases.ts';
import type { FreezeWatch } from '../../freeze/freeze-watch.ts';
import type { ChangeGuard } from '../../../inventory/hosts/host-session.ts';

export type LeaseRows = Pick<Leases, 'renew' | 'release' | 'require'>;

/**
 * Renews a lease while the work lasts. The lease counts as lost when the database says so, or when no renewal has succeeded for as long as
 * a lease lasts. The latter is measured with this process's monotonic clock, from just before the last successful renewal was requested, so
 * it holds even while the database is unreachable.
 */
export class LeaseKeeper implements AsyncDisposable {
  private readonly lost = new AbortController();
  private readonly renewing: NodeJS.Timeout;
  private expiry: NodeJS.Timeout;

  /** @param goodSince `performance.now()` from just before the lease was requested */
  constructor(
    private readonly leases: LeaseRows,
    readonly lease: Lease,
    private goodSince: number,
  ) {
    this.renewing = setInterval(() => void this.renew(), RENEW_MS);
    this.expiry = this.untilExpiry();
  }

  /** Aborted when the lease is lost. Nothing more may then be done on any host. */
  get signal(): AbortSignal {
    return this.lost.signal;
  }

  /** Checks that the lease is held now, both by the local clock and in the database. @throws LeaseLost */
  async require(session: Session): Promise<void> {
    // After a pause of the whole process, this may run before the timers do.
    if (performance.now() - this.goodSince >= LEASE_MS) this.lose();
    if (this.lost.signal.aborted) throw new LeaseLost(this.lease.subject);
    try {
      await this.leases.require(session, this.lease);
    } catch (thrown) {
      if (thrown instanceof LeaseLost) this.lose();
      throw thrown;
    }
  }

  private async renew(): Promise<void> {
    const askedAt = performance.now();
    try {
      await this.leases.renew(this.lease);
    } catch (thrown) {
      // A short outage of the database does not lose the lease. The expiry timer handles a long one.
      if (thrown instanceof LeaseLost) this.lose();
      return;
    }
    this.goodSince = Math.max(this.goodSince, askedAt);
    clearTimeout(this.expiry);
    this.expiry = this.untilExpiry();
  }

  private untilExpiry(): NodeJS.Timeout {
    return setTimeout(() => this.lose(), Math.max(0, this.goodSince + LEASE_MS - performance.now()));
  }

  private lose(): void {
    this.lost.abort(new LeaseLost(this.lease.subject));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.renewing);
    clearTimeout(this.expiry);
    if (!this.lost.signal.aborted) await this.leases.release(this.lease).catch(() => undefined);
  }
}

/** The right to change hosts, in a job or outside one: it lasts while the lease is held and the service is not frozen. */
export const guardUnder = (keeper: LeaseKeeper, database: Database, freezes: FreezeWatch): ChangeGuard => ({
  subject: keeper.lease.subject,
  fence: keeper.lease.fence,
  check: async () => {
    await keeper.require(database.read);
    await freezes.requireNone();
  },
});
