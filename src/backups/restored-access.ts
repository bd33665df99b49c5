import { Inject, Injectable } from '@nestjs/common';
import { TokensStore } from '../access/tokens.store.ts';
import { AuditStore } from '../audit/audit.store.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { PermitsStore } from '../inventory/permits/permits.store.ts';
import type { Actor } from '../kernel/actor.ts';
import { warning, type Finding } from '../kernel/finding.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { RestoresStore } from './restores.store.ts';
import { kindsThatAre } from './rules/access.ts';
import { adoptedDetail } from './rules/differences.ts';
import { SuspensionsStore, type Suspended } from './suspensions.store.ts';

/** Suspends the access that a restore may have brought back, or names it, as `rules/access.ts` says (invariant 43). */
@Injectable()
export class RestoredAccess {
  constructor(
    private readonly database: Database,
    private readonly suspensions: SuspensionsStore,
    private readonly tokens: TokensStore,
    private readonly permits: PermitsStore,
    private readonly restores: RestoresStore,
    private readonly freezes: FreezeStore,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** The tunnels of nodes stay, because the comparison reads through them. */
  async suspendUnused(tx: Transaction): Promise<void> {
    await this.suspensions.suspendInvitations(tx);
    await this.suspensions.suspendTunnels(tx, 'unused');
  }

  /** Only the comparison knows whether a cluster that was registered for its plan has got its vote since. */
  async suspendWaiting(tx: Transaction): Promise<Finding[]> {
    await this.suspensions.suspendTunnels(tx, 'waiting');
    const what = `The ${kindsThatAre('suspended').join(' and ')} are suspended. See "umpire invitations keep".`;
    return (await this.suspended(tx)).length > 0 ? [adoptedDetail('routine', 'service', what)] : [];
  }

  suspended(session: Session): Promise<Suspended[]> {
    return this.suspensions.all(session, this.clock.now());
  }

  /** Ignores an id that is not suspended: it may have been dropped or kept meanwhile. */
  keep(actor: Actor, asked: readonly string[]): Promise<void> {
    return this.database.write(async (tx) => {
      const ids = (await this.suspended(tx)).map(({ id }) => id).filter((id) => asked.includes(id));
      if (ids.length === 0) return;
      await this.suspensions.keep(tx, ids);
      await this.audit.record(tx, actor, null, { kind: 'restore.access-kept', data: { ids } });
    });
  }

  /** The signers that earlier comparisons of this freeze have removed. A repeated comparison does not find them again. */
  async removedEarlier(session: Session): Promise<Finding[]> {
    const { since } = await this.freezes.find(session);
    const earlier = since === null ? [] : await this.restores.comparedSince(session, since);
    return earlier.at(-1)?.adopted.filter(({ code }) => code === 'restore_signer_removed') ?? [];
  }

  /** Names everybody whom the records let in, because no host knows whose token was revoked since. */
  async remaining(session: Session): Promise<Finding> {
    const tokens = (await this.tokens.valid(session, this.clock.now())).map(({ name }) => name);
    const signers = (await this.permits.signers(session)).map(({ name }) => name);
    return warning('restore_cannot_know', 'service', { kinds: kindsThatAre('named'), tokens, signers });
  }
}
