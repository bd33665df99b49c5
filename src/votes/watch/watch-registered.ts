import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Loops } from '../../platform/clock/loops.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { Database } from '../../platform/database/database.ts';
import { LocalQueue } from '../../platform/queue/memory-queue.ts';
import type { WorkOutcome } from '../../platform/queue/queue.ts';
import { EvaluateVotes } from '../evaluate/evaluate-votes.ts';
import { ReadVotes } from '../read/read-votes.ts';
import { ReadingSessions } from '../read/reading-sessions.ts';
import { showsDevice } from '../rules/foreign-device.ts';
import { voteState } from '../rules/evaluate-vote.ts';
import { needsSecondReading } from '../rules/split-brain.ts';
import { isFresh, type ClusterViews } from '../rules/views.ts';
import { Watchers } from '../store/watchers/watchers.ts';

const LOOK_AT_REGISTERED = 'look-at-registered';
const LOOK_AT_STOCK_QNETD = 'look-at-stock-qnetd';
/** Reading a host is mostly waiting. */
const AT_ONCE = 200;
/** Merges the requests of an arbiter's clusters. */
const STOCK_QNETD_DELAY_MS = 2_000;

/**
 * Reads clusters that are only registered: once on request, and regularly while they have another tool's device or are being adopted.
 * Their states are not stored.
 */
@Injectable()
export class WatchRegistered implements OnModuleInit {
  /** The clusters that this process reads regularly. */
  private readonly watched = new Set<string>();
  private readonly newlyRead = new Set<string>();
  /** The arbiters whose clusters were looked through since this process began to watch them. */
  private readonly resumed = new Set<string>();

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly sessions: ReadingSessions,
    private readonly votes: ReadVotes,
    private readonly evaluate: EvaluateVotes,
    private readonly queue: LocalQueue,
    private readonly watchers: Watchers,
    private readonly loops: Loops,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  onModuleInit(): void {
    this.queue.register({ name: LOOK_AT_REGISTERED, concurrency: AT_ONCE, process: (id) => this.readCluster(id) });
    this.queue.register({ name: LOOK_AT_STOCK_QNETD, concurrency: AT_ONCE, process: (id) => this.readStockQnetd(id) });
    this.watchers.listen((arbiterIds) => arbiterIds.forEach((id) => this.resumed.delete(id)));
  }

  /** Begins to watch the clusters that are being adopted, and after a restart or a takeover those that had a device. */
  async schedule(): Promise<void> {
    const adopted = await this.clusters.idsInAdoption(this.database.read, EVERYTHING);
    for (const { id, arbiterId } of await this.clusters.findAll(this.database.read, EVERYTHING, adopted))
      if (this.watchers.owns(arbiterId)) await this.watch(id);
    for (const { id: arbiterId } of await this.arbiters.all(this.database.read)) {
      if (!this.watchers.owns(arbiterId) || this.resumed.has(arbiterId)) continue;
      for (const id of await this.lastSeenWithDevice(arbiterId)) await this.watch(id);
      this.resumed.add(arbiterId);
    }
  }

  private async watch(clusterId: string): Promise<void> {
    if (this.watched.has(clusterId)) return;
    this.watched.add(clusterId);
    await this.queue.wake(LOOK_AT_REGISTERED, clusterId);
  }

  /** The views of a cluster as last read. If that was long ago, it is read in the background. */
  async onRequest(cluster: ClusterWithNodes): Promise<ClusterViews> {
    const views = await this.evaluate.asFound(cluster);
    const isRecent = views.nodes.some((view) => isFresh(view, views.at, this.config.cadence.nodesEveryMs));
    const { id: subjectId, arbiterId } = cluster;
    if (!isRecent) void this.watchers.request({ arbiterId, name: LOOK_AT_REGISTERED, subjectId });
    return views;
  }

  /** Reads some nodes of a cluster once, and waits for them. */
  async readNow(clusterId: string, nodeIds: readonly string[]): Promise<void> {
    const cluster = await this.clusters.find(this.database.read, EVERYTHING, clusterId);
    if (!cluster) return;
    const nodes = cluster.nodes.filter(({ id }) => nodeIds.includes(id));
    await this.votes.ofNodes(cluster, nodes);
    await this.sessions.release(nodes);
  }

  /** The ids of the clusters that were read since the last call. */
  takeNewlyRead(): string[] {
    const ids = [...this.newlyRead];
    this.newlyRead.clear();
    return ids;
  }

  private async lastSeenWithDevice(arbiterId: string): Promise<string[]> {
    const registered = await this.clusters.idsAt(this.database.read, EVERYTHING, arbiterId, 'registered');
    const ids: string[] = [];
    for (const cluster of await this.clusters.findAll(this.database.read, EVERYTHING, registered)) {
      const { nodes } = await this.evaluate.asFound(cluster);
      if (nodes.some(showsDevice)) ids.push(cluster.id);
    }
    return ids;
  }

  private async readCluster(id: string): Promise<WorkOutcome> {
    const cluster = await this.clusters.find(this.database.read, EVERYTHING, id);
    if (
      cluster?.state === 'registered' &&
      this.watchers.owns(cluster.arbiterId) &&
      (await this.readAndContinue(cluster))
    ) {
      this.watched.add(id);
      return this.loops.nextRound(LOOK_AT_REGISTERED, this.queue, id);
    }
    this.watched.delete(id);
    return 'done';
  }

  /** @returns whether the cluster has to be read again */
  private async readAndContinue(cluster: ClusterWithNodes): Promise<boolean> {
    const { id, jobId, nodes, arbiterId } = cluster;
    const isBeingAdopted =
      jobId !== null && (await this.clusters.idsInAdoption(this.database.read, EVERYTHING)).includes(id);
    // A device that an onboarding is just setting up is not another tool's.
    if (jobId !== null && !isBeingAdopted) return this.watched.has(id);
    const answering = (await this.votes.ofNodes(cluster, nodes)).map(({ node }) => node);
    if (needsSecondReading(voteState(await this.evaluate.asFound(cluster))))
      await this.votes.ofNodes(cluster, answering);
    await this.sessions.release(nodes);
    const { inventory, arbiter } = await this.evaluate.asFound(cluster);
    const isWatched = this.watched.has(id);
    if (inventory.isForeign || isWatched) this.newlyRead.add(id);
    if (inventory.isForeign && !arbiter)
      await this.queue.wake(LOOK_AT_STOCK_QNETD, arbiterId, { delayMs: STOCK_QNETD_DELAY_MS });
    // A node that does not answer may still have its device.
    return inventory.isForeign || isBeingAdopted || (isWatched && answering.length < nodes.length);
  }

  /** Goes on for as long as it runs and a cluster may need it. */
  private async readStockQnetd(arbiterId: string): Promise<WorkOutcome> {
    if (!this.watchers.owns(arbiterId)) return 'done';
    const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, arbiterId);
    if (!arbiter || !(await this.clusters.hasRegistered(this.database.read, EVERYTHING, arbiterId))) return 'done';
    const isRunning = await this.votes.ofStockQnetd(arbiterId, this.sessions.to(arbiter));
    return isRunning ? this.loops.nextRound(LOOK_AT_STOCK_QNETD, this.queue, arbiterId) : 'done';
  }
}
