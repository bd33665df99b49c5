import { Inject, Injectable } from '@nestjs/common';
import type { Arbiter, QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { hasElapsed } from '../../kernel/clock-change.ts';
import { Clock, MINUTE_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { EventLoopYielder } from '../../platform/clock/event-loop-yielder.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { Database } from '../../platform/database/database.ts';
import { LinesStore, type WatchedCluster } from '../store/lines.store.ts';
import { ReadLines, type ReadQnetd } from '../read/read-lines.ts';
import { extentOf, isArbiterAtFault, type MeasuredCluster } from '../rules/lines/extent.ts';
import { figuresOf, withSample, type LineHistory } from '../rules/lines/history.ts';
import { isWorthStoring, NOT_MEASURED, type ClusterLines } from '../rules/lines/line.ts';
import { sampleOf } from '../rules/lines/sample.ts';

/** A connection that lasts less than a minute would otherwise go uncounted. */
const AFTER_CHANGE_MS = 20 * SECOND_MS;

/** By node id. */
type Histories = ReadonlyMap<number, LineHistory>;

/** What this process remembers of the lines to one arbiter. */
interface Remembered {
  readonly measuredAt: Instant;
  /** Whether the arbiter has shown a change since. */
  readonly hasChanged: boolean;
  /** By the id of the cluster. */
  readonly clusters: ReadonlyMap<string, Histories>;
}

/**
 * Measures the lines between an arbiter and its nodes about once a minute, and sooner after a change. The samples stay in memory, so a
 * process that takes the arbiter over starts without them. Only figures that have changed noticeably are stored.
 */
@Injectable()
export class MeasureLines {
  private readonly arbiters = new Map<string, Remembered>();
  private readonly everyMs: number;

  constructor(
    private readonly database: Database,
    private readonly store: LinesStore,
    private readonly reader: ReadLines,
    @Inject(CONFIG) { cadence }: Config,
    private readonly clock: Clock,
  ) {
    this.everyMs = Math.min(MINUTE_MS, cadence.nodesEveryMs);
  }

  /**
   * Call this right after these instances were read.
   * @param showsChange whether the state of one of their clusters has just changed
   */
  async runIfDue(arbiter: Arbiter, instances: readonly QnetdInstance[], showsChange: boolean): Promise<void> {
    const now = this.clock.now();
    const before = this.arbiters.get(arbiter.id);
    const hasChanged = showsChange || before?.hasChanged === true;
    const pauseMs = hasChanged ? Math.min(AFTER_CHANGE_MS, this.everyMs) : this.everyMs;
    if (before && !hasElapsed(before.measuredAt, pauseMs, now))
      return void this.arbiters.set(arbiter.id, { ...before, hasChanged });
    const qnetds = await this.reader.run(arbiter, instances);
    const disturbed = await this.store.disturbedSince(this.database.read, arbiter.id, before?.measuredAt ?? now);
    const clusters = new Map<string, Histories>();
    const measured = new Map<string, MeasuredCluster>();
    const yielder = new EventLoopYielder();
    for (const cluster of await this.store.clustersAt(this.database.read, arbiter.id)) {
      await yielder.yieldIfDue();
      const { id, instanceId } = cluster;
      const isExcused = [id, instanceId, arbiter.id].some((subject) => disturbed.has(subject));
      const histories = extended(before?.clusters.get(id), cluster, qnetds.get(instanceId), isExcused, now);
      clusters.set(id, histories);
      measured.set(id, withFigures(cluster, histories, now));
    }
    this.arbiters.set(arbiter.id, { measuredAt: now, hasChanged: false, clusters });
    const changed = changedAmong(measured);
    if (changed.size > 0) await this.database.write((tx) => this.store.put(tx, changed, this.clock.now()));
  }

  forget(arbiterId: string): void {
    this.arbiters.delete(arbiterId);
  }
}

const extended = (
  before: Histories | undefined,
  { name, nodeIds }: WatchedCluster,
  qnetd: ReadQnetd | undefined,
  isExcused: boolean,
  now: Instant,
): Histories =>
  new Map(
    nodeIds.map((nodeId) => {
      const sample = qnetd ? sampleOf(nodeId, qnetd.clients.get(name) ?? [], qnetd) : null;
      return [nodeId, withSample(before?.get(nodeId), sample, isExcused, now)];
    }),
  );

const withFigures = (cluster: WatchedCluster, histories: Histories, now: Instant): MeasuredCluster => ({
  ...cluster,
  nodes: [...histories].map(([nodeId, history]) => {
    const stored = cluster.stored?.nodes.find((line) => line.nodeId === nodeId) ?? NOT_MEASURED;
    return { nodeId, ...figuresOf(history, stored, now) };
  }),
});

const changedAmong = (measured: ReadonlyMap<string, MeasuredCluster>): ReadonlyMap<string, ClusterLines> => {
  const isOfArbiter = isArbiterAtFault([...measured.values()]);
  const changed = [...measured].flatMap(([id, cluster]) => {
    const lines = { extent: extentOf(cluster, isOfArbiter), nodes: cluster.nodes };
    return isWorthStoring(cluster.stored, lines) ? [[id, lines] as const] : [];
  });
  return new Map(changed);
};
