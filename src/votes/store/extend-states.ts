import { Injectable } from '@nestjs/common';
import type { Instant } from '../../kernel/time.ts';
import type { Transaction } from '../../platform/database/database.ts';
import { FreshnessStore } from './freshness.store.ts';
import { SharedTimes } from './shared-times/shared-times.ts';

export interface ExtendedState {
  readonly clusterId: string;
  readonly freshUntil: Instant | null;
  /** Whether this process watches the cluster, and so will extend its state again. */
  readonly isWatchedHere: boolean;
}

/** Moves the expiry of states that have not changed, in memory where it can. */
@Injectable()
export class ExtendStates {
  constructor(
    private readonly freshness: FreshnessStore,
    private readonly times: SharedTimes,
  ) {}

  async run(tx: Transaction, states: readonly ExtendedState[]): Promise<void> {
    const byTime = Map.groupBy(states, ({ freshUntil, isWatchedHere }) =>
      isWatchedHere && freshUntil !== null ? this.times.forState(freshUntil) : null,
    );
    for (const [time, some] of byTime) {
      const rows = some.flatMap(({ clusterId: id, freshUntil: at }) => (at === null ? [] : { id, at }));
      if (time) await time.extendOnCommit(tx, rows);
      else await this.freshness.putFreshUntil(tx, some);
    }
  }
}
