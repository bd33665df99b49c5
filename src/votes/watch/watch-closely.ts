import { Injectable, type BeforeApplicationShutdown, type OnApplicationBootstrap } from '@nestjs/common';
import { Loops, type Repeat } from '../../platform/clock/loops.ts';
import { Database } from '../../platform/database/database.ts';
import { EvaluatedClusters } from '../evaluate/evaluated-clusters.ts';
import { VotesStore } from '../store/votes.store.ts';
import { WatchVotes } from './watch-votes.ts';

/** Beyond this, the extra checks would cost too much. Such a fleet has agents, which report a change by themselves. */
const MOST_CLUSTERS = 500;

/** Starts checks between the regular ones. */
@Injectable()
export class WatchClosely implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly arbiters: Repeat;
  private readonly nodes: Repeat;
  private isFollowed = false;

  constructor(
    private readonly database: Database,
    private readonly votes: VotesStore,
    private readonly watch: WatchVotes,
    private readonly evaluated: EvaluatedClusters,
    loops: Loops,
  ) {
    this.arbiters = loops.add('watch-closely', () => this.checkArbiters());
    this.nodes = loops.add('start-overdue-checks', () => this.checkOverdueNodes());
  }

  onApplicationBootstrap(): void {
    this.nodes.start();
  }

  /**
   * Asks for one more round of the arbiters, because somebody follows the votes live. Corosync needs 6.5 s to notice that a node is gone,
   * so with regular checks alone it could take 12 s to show.
   */
  extend(): void {
    this.isFollowed = true;
    this.arbiters.start();
  }

  async beforeApplicationShutdown(): Promise<void> {
    await Promise.all([this.arbiters.stop(), this.nodes.stop()]);
  }

  /** Leaves out arbiters that do not answer, for which each attempt takes its whole timeout. */
  private async checkArbiters(): Promise<void> {
    if (!this.isFollowed) return;
    this.isFollowed = false;
    if ((await this.votes.countStates(this.database.read)) > MOST_CLUSTERS) return;
    for (const id of await this.votes.answeringArbiters(this.database.read)) await this.watch.arbiterNow(id);
  }

  /** The extra checks that no reading of their arbiter has started. */
  private async checkOverdueNodes(): Promise<void> {
    await Promise.all(this.evaluated.claimOverdueChecks().map((clusterId) => this.watch.nodesNow(clusterId)));
  }
}
