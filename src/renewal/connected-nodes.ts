import { Injectable } from '@nestjs/common';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { Clock } from '../kernel/time.ts';
import { EvaluateVotes } from '../votes/evaluate/evaluate-votes.ts';
import { NewestViews } from '../votes/store/newest-views.ts';

/** Which nodes are connected, according to the arbiter's last view. */
@Injectable()
export class ConnectedNodes {
  constructor(
    private readonly views: NewestViews,
    private readonly judge: EvaluateVotes,
    private readonly clock: Clock,
  ) {}

  /** @returns whether each node (by its id in the inventory) is connected; null if unknown */
  async of({ name, instanceId, arbiterId, nodes }: ClusterWithNodes): Promise<ReadonlyMap<string, boolean | null>> {
    const source = { kind: 'arbiter', instanceId, arbiterId } as const;
    const newest = await this.views.of(source);
    const isFresh = newest !== null && this.judge.isFresh(source, newest.lastAt, this.clock.now());
    const clusters = isFresh && newest.content.reading.kind === 'known' ? newest.content.reading.value : null;
    if (clusters === null) return new Map(nodes.map(({ id }) => [id, null]));
    const clients = clusters.find((cluster) => cluster.name === name)?.clients ?? [];
    const connected = new Set<number>(clients.map(({ nodeId }) => nodeId));
    return new Map(nodes.map(({ id, nodeId }) => [id, nodeId === null ? null : connected.has(nodeId)]));
  }
}
