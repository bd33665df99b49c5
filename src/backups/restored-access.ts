import { Inject, Injectable } from '@nestjs/common';
import { TokensStore } from '../access/tokens.store.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { PermitsStore } from '../inventory/permits/permits.store.ts';
import { warning, type Finding } from '../kernel/finding.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import type { Session } from '../platform/database/database.ts';
import { RestoresStore } from './restores.store.ts';

/** What the person who releases a restored service has to know about access (invariant 43). */
@Injectable()
export class RestoredAccess {
  constructor(
    private readonly tokens: TokensStore,
    private readonly permits: PermitsStore,
    private readonly restores: RestoresStore,
    private readonly freezes: FreezeStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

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
    return warning('restore_cannot_know', 'service', { tokens, signers });
  }
}
