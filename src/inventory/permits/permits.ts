import { Injectable } from '@nestjs/common';
import { ROUTINE_DIGESTS, UMPIRE_GATE } from '../../corosync/scripts.ts';
import { hasElapsed } from '../../kernel/clock-change.ts';
import { onlyCustomer } from '../../kernel/scope.ts';
import { Clock, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { Database, type Session } from '../../platform/database/database.ts';
import type { GatePermits } from '../../platform/ssh/gate-request.ts';
import type { Signer } from './permit.entity.ts';
import { PermitsStore } from './permits.store.ts';
import type { Restriction } from './rules/restriction.ts';
import { storedPermits, type SignedRoutine, type StoredPermits } from './rules/stored-permits.ts';
import { bestWindow, closings, openWindows, type AccessWindow } from './rules/windows.ts';

/** All readings of this time share one query. So it is also how late they learn of a change in another process. */
const CACHED_MS = 5 * SECOND_MS;

/** What people have signed for restricted nodes. The service only stores it and carries it to the nodes. */
@Injectable()
export class Permits {
  private cached: { readonly at: Instant; readonly permits: Promise<StoredPermits> } | null = null;

  constructor(
    private readonly database: Database,
    private readonly store: PermitsStore,
    private readonly clock: Clock,
  ) {}

  signers(): Promise<Signer[]> {
    return this.store.signers(this.database.read);
  }

  /** What the nodes of a restricted cluster should have. */
  async wanted(): Promise<Omit<Restriction, 'customer'>> {
    return { gate: UMPIRE_GATE.sha256, signers: (await this.signers()).map(({ fingerprint }) => fingerprint) };
  }

  async stored(session: Session = this.database.read): Promise<StoredPermits> {
    return storedPermits(await this.store.permits(session), ROUTINE_DIGESTS, this.clock.now());
  }

  async routine(): Promise<SignedRoutine | null> {
    return (await this.stored()).routine;
  }

  /** The open window that is sent to the nodes of this customer. */
  async windowFor(customerId: string): Promise<AccessWindow | null> {
    return this.chooseWindow(await this.stored(), customerId);
  }

  /** What a script for this host carries. The provider's own hosts have no gate. */
  async forHost({ customerId }: { readonly customerId?: string | null }, isWatching = false): Promise<GatePermits> {
    if (!customerId) return {};
    const stored = await (isWatching ? this.recent() : this.refresh());
    const window = isWatching ? null : await this.chooseWindow(stored, customerId);
    return {
      ...(stored.routine && { routine: stored.routine }),
      ...(window && { window }),
      closed: closings(stored.windows, customerId),
    };
  }

  /** Call it after a change of the permits, so that the next reading carries it. */
  forget(): void {
    this.cached = null;
  }

  private async chooseWindow({ windows }: StoredPermits, customerId: string): Promise<AccessWindow | null> {
    const open = openWindows(windows, customerId, this.clock.now());
    if (open.length < 2) return open[0] ?? null;
    const clusters = await this.store.restrictedClusters(this.database.read, onlyCustomer(customerId));
    const restrictions = clusters.map(({ restriction }) => restriction);
    return bestWindow(open, restrictions);
  }

  /** A gate has a copy of the allow-list, so a failure of the database need not stop a reading. */
  recent(): Promise<StoredPermits> {
    const { cached } = this;
    const permits = cached && !hasElapsed(cached.at, CACHED_MS, this.clock.now()) ? cached.permits : this.refresh();
    return permits.catch(() => ({ routine: null, windows: [] }));
  }

  private refresh(): Promise<StoredPermits> {
    this.cached = { at: this.clock.now(), permits: this.stored() };
    return this.cached.permits;
  }
}
