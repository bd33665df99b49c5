import { Injectable, Logger, type BeforeApplicationShutdown, type OnApplicationBootstrap } from '@nestjs/common';
import { SECOND_MS } from '../kernel/time.ts';
import { Repeat } from '../platform/clock/repeat.ts';
import { JudgedClusters } from './judged-clusters.ts';
import { WatchVotes } from './watch-votes.ts';

/** Starts the extra checks of nodes that no reading of their arbiter has started. */
@Injectable()
export class WatchOverdue implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly repeat = new Repeat({
    everyMs: SECOND_MS,
    what: 'starting overdue checks of nodes',
    log: new Logger('votes'),
    run: () => this.run(),
  });

  constructor(
    private readonly judged: JudgedClusters,
    private readonly watch: WatchVotes,
  ) {}

  onApplicationBootstrap(): void {
    this.repeat.start();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.repeat.stop();
  }

  private async run(): Promise<void> {
    await Promise.all(this.judged.claimOverdueChecks().map((clusterId) => this.watch.nodesNow(clusterId)));
  }
}
