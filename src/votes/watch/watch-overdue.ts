import { Injectable, type BeforeApplicationShutdown, type OnApplicationBootstrap } from '@nestjs/common';
import { Loops, type Repeat } from '../../platform/clock/loops.ts';
import { EvaluatedClusters } from '../evaluate/evaluated-clusters.ts';
import { WatchVotes } from './watch-votes.ts';

/** Starts the extra checks of nodes that no reading of their arbiter has started. */
@Injectable()
export class WatchOverdue implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly repeat: Repeat;

  constructor(
    private readonly evaluated: EvaluatedClusters,
    private readonly watch: WatchVotes,
    loops: Loops,
  ) {
    this.repeat = loops.add('start-overdue-checks', () => this.run());
  }

  onApplicationBootstrap(): void {
    this.repeat.start();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.repeat.stop();
  }

  private async run(): Promise<void> {
    await Promise.all(this.evaluated.claimOverdueChecks().map((clusterId) => this.watch.nodesNow(clusterId)));
  }
}
