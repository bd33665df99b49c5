import { Injectable } from '@nestjs/common';
import { isTrusted } from '../kernel/clock-change.ts';
import { Clock, DAY_MS, plus } from '../kernel/time.ts';
import { Loops } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { OnboardingsStore } from './onboardings.store.ts';
import { ReadOnboarding } from './read-onboarding.ts';

const RETENTION_MS = 30 * DAY_MS;

/** Deletes old onboardings, unless their job is under way. What they have done is in the audit log. */
@Injectable()
export class PruneOnboardings {
  constructor(
    private readonly database: Database,
    private readonly store: OnboardingsStore,
    private readonly read: ReadOnboarding,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    loops.add('prune-onboardings', () => this.run());
  }

  private async run(): Promise<void> {
    if (!isTrusted(this.clock)) return;
    const before = plus(this.clock.now(), -RETENTION_MS);
    for (const onboarding of await this.store.createdBefore(this.database.read, before)) {
      const { stage } = await this.read.of(onboarding);
      if (stage === 'preparing' || stage === 'running') continue;
      await this.database.write((tx) => this.store.delete(tx, { id: onboarding.id }));
    }
  }
}
