import { setTimeout as wait } from 'node:timers/promises';
import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { WorkQueue, type WorkContext, type WorkOutcome } from '../platform/queue/queue.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import { WatchFirewalls } from './firewall/watch-firewalls.ts';
import { MeasureLines } from './lines/measure-lines.ts';
import { ReadVotes } from './read-votes.ts';
import { ReadingSessions } from './reading-sessions.ts';
import { UnreachableHosts } from './unreachable-hosts.ts';
import { VotesStore } from './votes.store.ts';
import { WatchRegistered } from './watch-registered.ts';

const LOOK_AT_ARBITER = 'look-at-arbiter';
const LOOK_AT_NODES = 'look-at-nodes';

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
export class WatchVotes implements OnModuleInit {
  private readonly unreachable = new UnreachableHosts();
  private readonly yielder = new EventLoopYielder();

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly sessions: ReadingSessions,
    private readonly votes: ReadVotes,
    private readonly states: VotesStore,
    private readonly registered: WatchRegistered,
    private readonly firewalls: WatchFirewalls,
    private readonly lines: MeasureLines,
    private readonly queue: WorkQueue,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  onModuleInit(): void {
    this.queue.register({
      name: LOOK_AT_ARBITER,
      concurrency: ARBITERS_AT_ONCE,
      process: (id) => this.readArbiter(id),
    });
    this.queue.register({
      name: LOOK_AT_NODES,
      concurrency: NODES_AT_ONCE,
      process: (id, context) => this.readNodes(id, context),
    });
  }

  /** Adapts the schedules to the registered arbiters and clusters. Runs at boot, every minute and after each job. */
  async schedule(): Promise<void> {
    await this.sessions.closeIdle();
    await this.registered.schedule();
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
    const { signal } = this.sessions;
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

  private async readArbiter(arbiterId: string): Promise<WorkOutcome> {
    const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, arbiterId);
    const instances = await this.arbiters.instancesOf(this.database.read, EVERYTHING, arbiterId);
    const prepared = instances.filter(({ state }) => state === 'prepared');
    if (!arbiter || prepared.length === 0) {
      this.lines.forget(arbiterId);
      await this.queue.cancel(LOOK_AT_ARBITER, arbiterId);
      return 'done';
    }
    const unsettled = await this.votes.ofInstances(prepared, this.sessions.to(arbiter));
    // The views of the nodes should be as recent as the change that the arbiter shows.
    for (const clusterId of unsettled) await this.nodesNow(clusterId);
    await this.lines.runIfDue(arbiter, prepared);
    return 'done';
  }

  private async readNodes(clusterId: string, { beat }: WorkContext): Promise<WorkOutcome> {
    const cluster = await this.clusters.find(this.database.read, EVERYTHING, clusterId);
    if (cluster?.state !== 'onboarded') {
      await this.queue.cancel(LOOK_AT_NODES, clusterId);
      return 'done';
    }
    const nodes = cluster.nodes.filter((node) => !beat || this.unreachable.isDue(node.id));
    const answering = await this.votes.ofNodes(cluster, nodes);
    for (const node of nodes) this.unreachable.record(node.id, answering.includes(node));
    if ((await this.states.awaitingSecondReading(this.database.read, [clusterId])).length > 0) {
      await this.arbiterNow(cluster.arbiterId);
      // Waiting for a node that did not answer would only delay the alert about a split brain.
      await this.votes.ofNodes(cluster, answering);
    }
    await this.sessions.release(nodes);
    await this.firewalls.traceIfNeeded(cluster);
    return 'done';
  }
}
