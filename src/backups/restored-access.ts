import { Inject, Injectable } from '@nestjs/common';
import { TokensStore } from '../access/tokens.store.ts';
import { PermitsStore } from '../inventory/permits/permits.store.ts';
import { warning, type Finding } from '../kernel/finding.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import type { Session } from '../platform/database/database.ts';

/** Names everybody whom a restored database lets in, because no host knows whose access has ended since (invariant 43). */
@Injectable()
export class RestoredAccess {
  constructor(
    private readonly tokens: TokensStore,
    private readonly permits: PermitsStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async finding(session: Session): Promise<Finding> {
    const tokens = (await this.tokens.valid(session, this.clock.now())).map(({ name }) => name);
    const signers = (await this.permits.signers(session)).map(({ name }) => name);
    return warning('restore_cannot_know', 'service', { tokens, signers });
  }
}
