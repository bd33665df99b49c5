import { Injectable } from '@nestjs/common';
import type { ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { ReadVotes } from '../read/read-votes.ts';
import { ReadingSessions } from '../read/reading-sessions.ts';
import { Watchers } from '../store/watchers/watchers.ts';

/** Reads the nodes of a cluster for somebody who waits. A regular reading may be from before the reboot that they have just begun. */
@Injectable()
export class RefreshNodes {
  /** However many ask, a cluster is read once at a time. */
  private readonly underWay = new Map<string, Promise<void>>();

  constructor(
    private readonly votes: ReadVotes,
    private readonly sessions: ReadingSessions,
    private readonly watchers: Watchers,
  ) {}

  async run(cluster: ClusterWithNodes): Promise<void> {
    if (cluster.state !== 'onboarded') return;
    await this.underWay.getOrInsertComputed(cluster.id, (id) =>
      this.read(cluster).finally(() => this.underWay.delete(id)),
    );
  }

  private async read(cluster: ClusterWithNodes): Promise<void> {
    const { nodes, arbiterId } = cluster;
    await this.votes.ofNodes(cluster, nodes);
    await (this.watchers.owns(arbiterId) ? this.sessions.release(nodes) : this.sessions.close(nodes));
  }
}
