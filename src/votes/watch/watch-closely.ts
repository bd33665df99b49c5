import { Injectable, type BeforeApplicationShutdown } from '@nestjs/common';
import { Loops, type Repeat } from '../../platform/clock/loops.ts';
import { Database } from '../../platform/database/database.ts';
import { VotesStore } from '../store/votes.store.ts';
import { WatchVotes } from './watch-votes.ts';

/** Beyond this, the extra checks would cost too much. Such a fleet has agents, which report a change by themselves. */
const MOST_CLUSTERS = 500;

/**
 * Checks the arbiters more often while somebody follows the votes live. Corosync needs 6.5 s to notice that a node is gone, so with
 * regular checks alone it could take 12 s to show.
 */
@Injectable()
export class WatchClosely implements BeforeApplicationShutdown {
  private readonly repeat: Repeat;
  private isFollowed = false;

  constructor(
    private readonly database: Database,
    private readonly votes: VotesStore,
    private readonly watch: WatchVotes,
    loops: Loops,
  ) {
    this.repeat = loops.add('watch-closely', () => this.run());
  }

  /** Asks for one more round. */
  extend(): void {
    this.isFollowed = true;
    this.repeat.start();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.repeat.stop();
  }

  /** Leaves out arbiters that do not answer, for which each attempt takes its whole timeout. */
  private async run(): Promise<void> {
    if (!this.isFollowed) return;
    this.isFollowed = false;
    if ((await this.votes.countStates(this.database.read)) > MOST_CLUSTERS) return;
    for (const id of await this.votes.answeringArbiters(this.database.read)) await this.watch.arbiterNow(id);
  }
}
