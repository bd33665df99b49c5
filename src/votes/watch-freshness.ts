import {
  Inject,
  Injectable,
  Logger,
  type BeforeApplicationShutdown,
  type OnApplicationBootstrap,
} from '@nestjs/common';
import { SECOND_MS, type Clock, type Instant } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Repeat } from '../platform/clock/repeat.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import { FreshnessStore } from './freshness.store.ts';
import { JudgedClusters } from './judged-clusters.ts';
import { JudgeVotes } from './judge-votes.ts';
import { KeepReadings } from './keep-readings.ts';
import { ReportPace } from './report-pace.ts';
import { Watchers } from './watchers/watchers.ts';

/** Clusters per batch. */
const BATCH = 200;

/**
 * Handles clusters whose views have expired, because silence changes a state too. If newer views with the same content have arrived
 * since, only the time of the next check moves on.
 */
@Injectable()
export class WatchFreshness implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly repeat = new Repeat({
    everyMs: SECOND_MS,
    what: 'judging clusters with expired views',
    log: new Logger('votes'),
    run: () => this.run(),
  });

  constructor(
    private readonly database: Database,
    private readonly freshness: FreshnessStore,
    private readonly judged: JudgedClusters,
    private readonly judge: JudgeVotes,
    private readonly readings: KeepReadings,
    private readonly pace: ReportPace,
    @Inject(Watchers) private readonly watchers: Pick<Watchers, 'processId'>,
    @Inject(CONFIG) private readonly config: Config,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  onApplicationBootstrap(): void {
    if (this.config.role !== 'api') this.repeat.start();
  }

  /** Waits for the current run, because the database closes after this. */
  beforeApplicationShutdown(): Promise<void> {
    return this.repeat.stop();
  }

  /** Handles every cluster that is due. */
  async run(): Promise<void> {
    await this.readings.rejudge(this.pace.due());
    for (let stale = await this.due(); stale.length > 0; stale = stale.length < BATCH ? [] : await this.due())
      await this.handle(stale);
  }

  private due(): Promise<string[]> {
    return this.freshness.staleClusters(this.database.read, this.clock.now(), BATCH, this.watchers.processId);
  }

  private async handle(clusterIds: readonly string[]): Promise<void> {
    const stillFresh: { clusterId: string; freshUntil: Instant | null }[] = [];
    const expired: string[] = [];
    const yielder = new EventLoopYielder();
    for (const clusterId of clusterIds) {
      await yielder.yieldIfDue();
      const sources = this.database.isShared ? null : this.judged.sourcesOf(clusterId);
      const freshUntil = sources && (await this.judge.stillFreshUntil(sources));
      if (freshUntil === null) expired.push(clusterId);
      else stillFresh.push({ clusterId, freshUntil });
    }
    await this.readings.rejudge(expired);
    if (stillFresh.length > 0) await this.database.write((tx) => this.freshness.putFreshUntil(tx, stillFresh));
  }
}
