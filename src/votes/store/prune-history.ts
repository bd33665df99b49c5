import { setTimeout as wait } from 'node:timers/promises';
import { Inject, Injectable, type BeforeApplicationShutdown } from '@nestjs/common';
import { isTrusted } from '../../kernel/clock-change.ts';
import { Clock, DAY_MS, plus, type Instant } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { ClusterEventsStore } from './events/cluster-events.store.ts';
import { SharedTimesStore } from './shared-times/shared-times.store.ts';
import { VotesStore } from './votes.store.ts';

/** Rows deleted per transaction, and the pause after it, so that other writers wait a few milliseconds at most. */
const BATCH = 500;
const PAUSE_MS = 20;

/** Batches per run. The next run follows a minute later and continues. */
const MAX_BATCHES = 200;

/** Deletes at most `limit` rows that are older than `before`. @returns the number of deleted rows */
type DeleteOld = (tx: Transaction, before: Instant, limit: number) => Promise<number>;

/** Deletes old readings, transitions, events and the old rows of other rooms, in the background and in small batches. */
@Injectable()
export class PruneHistory implements BeforeApplicationShutdown {
  private readonly stopping = new AbortController();
  private readonly others: { readonly days: number; readonly deleteOld: DeleteOld }[] = [];

  constructor(
    private readonly database: Database,
    private readonly votes: VotesStore,
    private readonly events: ClusterEventsStore,
    private readonly sharedTimes: SharedTimesStore,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  /** Registers rows of another room that are kept for this many days. */
  register(days: number, deleteOld: DeleteOld): void {
    this.others.push({ days, deleteOld });
  }

  /** The last transition of each cluster is kept however old it is, because it still applies. */
  async run(): Promise<void> {
    const { readingsDays, transitionsDays } = this.config;
    await this.prune(readingsDays, (tx, before, limit) => this.votes.pruneReadings(tx, before, limit));
    await this.prune(readingsDays, (tx, before) => this.sharedTimes.prune(tx, before));
    await this.prune(transitionsDays, (tx, before, limit) => this.votes.pruneTransitions(tx, before, limit));
    await this.prune(transitionsDays, (tx, before, limit) => this.events.prune(tx, before, limit));
    for (const { days, deleteOld } of this.others) await this.prune(days, deleteOld);
  }

  /** The database closes after this, so the current batch is the last. */
  beforeApplicationShutdown(): void {
    this.stopping.abort();
  }

  private async prune(days: number, deleteOld: DeleteOld): Promise<void> {
    if (!isTrusted(this.clock)) return;
    const before = plus(this.clock.now(), -days * DAY_MS);
    const { signal } = this.stopping;
    for (let batches = 0; batches < MAX_BATCHES && !signal.aborted; batches += 1) {
      const deleted = await this.database.write((tx) => deleteOld(tx, before, BATCH));
      if (deleted < BATCH) return;
      await wait(PAUSE_MS, undefined, { signal }).catch(() => undefined);
    }
  }
}
