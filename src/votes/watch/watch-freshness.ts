import { Inject, Injectable } from '@nestjs/common';
import { Clock } from '../../kernel/time.ts';
import { Loops } from '../../platform/clock/loops.ts';
import { Database } from '../../platform/database/database.ts';
import { EventLoopYielder } from '../../platform/clock/event-loop-yielder.ts';
import { SharedTimes, type ExtendedState } from '../store/shared-times/shared-times.ts';
import { FreshnessStore } from '../store/freshness.store.ts';
import { EvaluatedClusters } from '../evaluate/evaluated-clusters.ts';
import { EvaluateVotes } from '../evaluate/evaluate-votes.ts';
import { ProcessReadings } from '../evaluate/process-readings.ts';
import { ReportPace } from '../evaluate/report-pace.ts';
import { Watchers } from '../store/watchers/watchers.ts';

/** Clusters per batch. */
const BATCH = 200;

/**
 * Handles clusters whose views have expired, because silence changes a state too. If newer views with the same content have arrived
 * since, only the time of the next check moves on.
 */
@Injectable()
export class WatchFreshness {
  constructor(
    private readonly database: Database,
    private readonly freshness: FreshnessStore,
    private readonly evaluated: EvaluatedClusters,
    private readonly evaluate: EvaluateVotes,
    private readonly readings: ProcessReadings,
    private readonly pace: ReportPace,
    private readonly times: SharedTimes,
    @Inject(Watchers) private readonly watchers: Pick<Watchers, 'processId'>,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    loops.add('expire-views', () => this.run());
  }

  /** Handles every cluster that is due. */
  private async run(): Promise<void> {
    await this.readings.reevaluate(this.pace.due());
    for (let isMore = true; isMore;) {
      const expiring = this.times.expiringStates();
      while (expiring.length > 0) await this.handle(expiring.splice(0, BATCH));
      await this.times.run();
      const { processId } = this.watchers;
      const stale = await this.freshness.staleClusters(this.database.read, this.clock.now(), BATCH, processId);
      await this.handle(stale);
      isMore = stale.length === BATCH;
    }
  }

  /** If other processes store readings too, only a new evaluation shows that nothing has changed. */
  private async handle(clusterIds: readonly string[]): Promise<void> {
    if (this.database.isShared || clusterIds.length === 0) return this.readings.reevaluate(clusterIds);
    await this.readings.reevaluate(await this.times.exclusively(() => this.extendIfFresh(clusterIds)));
  }

  /** @returns the others */
  private async extendIfFresh(clusterIds: readonly string[]): Promise<string[]> {
    const stillFresh: ExtendedState[] = [];
    const expired: string[] = [];
    const yielder = new EventLoopYielder();
    for (const clusterId of clusterIds) {
      await yielder.yieldIfDue();
      const sources = this.evaluated.sourcesOf(clusterId);
      const freshUntil = sources && (await this.evaluate.stillFreshUntil(sources));
      if (freshUntil === null) expired.push(clusterId);
      else stillFresh.push({ clusterId, freshUntil, isWatchedHere: true });
    }
    if (stillFresh.length > 0) await this.database.write((tx) => this.times.extendStates(tx, stillFresh));
    return expired;
  }
}
