import { setTimeout as wait } from 'node:timers/promises';
import { Inject, Injectable, type OnApplicationShutdown, type OnModuleInit } from '@nestjs/common';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { ReachHosts, type HostRef } from '../inventory/hosts/reach-hosts.ts';
import { HostSession } from '../inventory/hosts/host-session.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { WorkQueue, type WorkContext, type WorkOutcome } from '../platform/queue/queue.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import { ConnectionPool } from './connection-pool.ts';
import { WatchFirewalls } from './firewall/watch-firewalls.ts';
import { JudgeVotes } from './judge-votes.ts';
import { ReadVotes } from './read-votes.ts';
import { voteState } from './rules/judge-vote.ts';
import { needsSecondReading } from './rules/split-brain.ts';
import { isFresh, type VoteEvidence } from './rules/views.ts';
import { UnreachableHosts } from './unreachable-hosts.ts';
import { VotesStore } from './votes.store.ts';

const LOOK_AT_ARBITER = 'look-at-arbiter';
const LOOK_AT_NODES = 'look-at-nodes';
const LOOK_AT_STOCK_QNETD = 'look-at-stock-qnetd';

/**
 * Reading a host is mostly waiting, and one that drops packets takes ten seconds. The limits are high enough that healthy hosts never
 * queue behind such hosts. The queue spreads the readings over their period, so that few begin together.
 */
const ARBITERS_AT_ONCE = 200;
const NODES_AT_ONCE = 500;

/** Schedules set concurrently, so that they share a commit. Otherwise each of ten thousand would wait for its own. */
const SCHEDULES_AT_ONCE = 50;

/** The delay after a job, which has just read the hosts itself, so that the hosts and other jobs go first. */
const SOON_MS = 2_000;

/** Regularly reads every arbiter with its prepared instances (by default every 5 s) and the nodes of every onboarded cluster (every 60 s). */
@Injectable()
export class WatchVotes implements OnModuleInit, OnApplicationShutdown {
  private readonly connections: ConnectionPool;
  private readonly stopping = new AbortController();
  private readonly unreachable = new UnreachableHosts();
  private readonly yielder = new EventLoopYielder();

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    reach: ReachHosts,
    private readonly votes: ReadVotes,
    private readonly states: VotesStore,
    private readonly judge: JudgeVotes,
    private readonly firewalls: WatchFirewalls,
    private readonly queue: WorkQueue,
    @Inject(CONFIG) private readonly config: Config,
    @Inject(CLOCK) clock: Clock,
  ) {
    this.connections = new ConnectionPool((host) => reach.connections([host]), clock, config.cadence.nodesEveryMs);
  }

  onModuleInit(): void {
    this.queue.register({
      name: LOOK_AT_ARBITER,
      concurrency: ARBITERS_AT_ONCE,
      process: (id, context) => this.readArbiter(id, context),
    });
    this.queue.register({
      name: LOOK_AT_NODES,
      concurrency: NODES_AT_ONCE,
      process: (id, context) => this.readNodes(id, context),
    });
    this.queue.register({
      name: LOOK_AT_STOCK_QNETD,
      concurrency: ARBITERS_AT_ONCE,
      process: (id) => this.readStockQnetd(id),
    });
  }

  /** Adapts the schedules to the registered arbiters and clusters. Runs at boot, every minute and after each job. */
  async schedule(): Promise<void> {
    await this.connections.closeIdle();
    const { arbiterEveryMs, nodesEveryMs } = this.config.cadence;
    const instances = await this.arbiters.preparedInstances(this.database.read);
    const arbiterIds = new Set(instances.map(({ arbiterId }) => arbiterId));
    if (!(await this.every(LOOK_AT_ARBITER, arbiterEveryMs, [...arbiterIds]))) return;
    await this.every(LOOK_AT_NODES, nodesEveryMs, await this.clusters.onboardedIds(this.database.read, EVERYTHING));
  }

  /** Stops at the first failure: the queue is then unavailable, and each further attempt would take its time. @returns false in that case */
  private async every(name: string, everyMs: number, ids: readonly string[]): Promise<boolean> {
    for (let first = 0; first < ids.length; first += SCHEDULES_AT_ONCE) {
      await this.yielder.yieldIfDue();
      const some = ids.slice(first, first + SCHEDULES_AT_ONCE);
      const set = await Promise.all(some.map((id) => this.queue.every(name, id, everyMs)));
      if (set.some(({ ok }) => !ok)) return false;
    }
    return true;
  }

  /** Reads one cluster soon, both its arbiter and its nodes. */
  async soon(clusterId: string): Promise<void> {
    const cluster = await this.clusters.find(this.database.read, EVERYTHING, clusterId);
    if (cluster?.state !== 'onboarded') return;
    const { signal } = this.stopping;
    await wait(SOON_MS, undefined, { signal }).catch(() => undefined);
    if (signal.aborted) return;
    await this.nodesNow(clusterId);
    await this.arbiterNow(cluster.arbiterId);
  }

  async arbiterNow(arbiterId: string): Promise<void> {
    await this.queue.wake(LOOK_AT_ARBITER, arbiterId);
  }

  /** Reads the nodes of one cluster now, to confirm what an agent or the arbiter reported. */
  async nodesNow(clusterId: string): Promise<void> {
    await this.queue.wake(LOOK_AT_NODES, clusterId);
  }

  /** The views of a cluster that is not onboarded, as last read. If that was long ago, it is read in the background. */
  async onRequest(cluster: ClusterWithNodes): Promise<VoteEvidence> {
    const evidence = await this.judge.asFound(cluster);
    const isRecent = evidence.nodes.some((view) => isFresh(view, evidence.at, this.config.cadence.nodesEveryMs));
    if (!isRecent) void this.nodesNow(cluster.id);
    return evidence;
  }

  async onApplicationShutdown(): Promise<void> {
    this.stopping.abort();
    await this.connections.closeAll();
  }

  private async readArbiter(arbiterId: string, { beat }: WorkContext): Promise<WorkOutcome> {
    const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, arbiterId);
    const instances = await this.arbiters.instancesOf(this.database.read, EVERYTHING, arbiterId);
    const prepared = instances.filter(({ state }) => state === 'prepared');
    if (!arbiter || prepared.length === 0) {
      await this.queue.cancel(LOOK_AT_ARBITER, arbiterId);
      return 'done';
    }
    if (beat && !this.unreachable.isDue(arbiter.id)) return 'done';
    const { wasReached, unsettled } = await this.votes.ofInstances(prepared, this.session(arbiter));
    this.unreachable.record(arbiter.id, wasReached);
    // The views of the nodes should be as recent as the change that the arbiter shows.
    for (const clusterId of unsettled) await this.nodesNow(clusterId);
    return 'done';
  }

  private async readNodes(clusterId: string, { beat }: WorkContext): Promise<WorkOutcome> {
    await this.yielder.yieldIfDue();
    const cluster = await this.clusters.find(this.database.read, EVERYTHING, clusterId);
    if (cluster?.state === 'registered' && !beat) return this.readRegistered(cluster);
    if (cluster?.state !== 'onboarded') {
      await this.queue.cancel(LOOK_AT_NODES, clusterId);
      return 'done';
    }
    const nodes = cluster.nodes.filter((node) => !beat || this.unreachable.isDue(node.id));
    const reached = await this.votes.ofNodes(cluster, nodes, (node) => this.session(node));
    for (const [nodeId, wasReached] of reached) this.unreachable.record(nodeId, wasReached);
    if ((await this.states.awaitingSecondReading(this.database.read, [clusterId])).length > 0) {
      await this.arbiterNow(cluster.arbiterId);
      await this.readAgain(cluster, reached);
    }
    await Promise.all(nodes.map((node) => this.connections.release(node)));
    await this.firewalls.traceIfNeeded(cluster);
    return 'done';
  }

  /** Confirms or refutes a split brain. Waiting for a node that did not answer would only delay that. */
  private async readAgain(cluster: ClusterWithNodes, reached: ReadonlyMap<string, boolean>): Promise<void> {
    const nodes = cluster.nodes.filter(({ id }) => reached.get(id));
    await this.votes.ofNodes(cluster, nodes, (node) => this.session(node));
  }

  /** Goes on for as long as the nodes show a device. One that a job is just setting up is not foreign. */
  private async readRegistered(cluster: ClusterWithNodes): Promise<WorkOutcome> {
    if (cluster.jobId !== null) return 'done';
    const reached = await this.votes.ofNodes(cluster, cluster.nodes, (node) => this.session(node));
    if (needsSecondReading(voteState(await this.judge.asFound(cluster)))) await this.readAgain(cluster, reached);
    await Promise.all(cluster.nodes.map((node) => this.connections.release(node)));
    const { inventory, arbiter } = await this.judge.asFound(cluster);
    if (!inventory.isForeign) return 'done';
    // The delay merges the requests of an arbiter's clusters.
    if (!arbiter) await this.queue.wake(LOOK_AT_STOCK_QNETD, cluster.arbiterId, { delayMs: SOON_MS });
    return { againInMs: this.config.cadence.nodesEveryMs };
  }

  /** Goes on for as long as it runs and a cluster may need it. */
  private async readStockQnetd(arbiterId: string): Promise<WorkOutcome> {
    const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, arbiterId);
    if (!arbiter || !(await this.clusters.hasRegistered(this.database.read, EVERYTHING, arbiterId))) return 'done';
    const isRunning = await this.votes.ofStockQnetd(arbiterId, this.session(arbiter));
    return isRunning ? { againInMs: this.config.cadence.arbiterEveryMs } : 'done';
  }

  private session(host: HostRef): HostSession {
    return new HostSession(host.id, host.address, this.connections.to(host), null, this.stopping.signal);
  }
}
