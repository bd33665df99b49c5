import { Injectable, type OnModuleInit } from '@nestjs/common';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { Loops } from '../../platform/clock/loops.ts';
import { Database } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { LocalQueue } from '../../platform/queue/memory-queue.ts';
import type { WorkContext, WorkOutcome } from '../../platform/queue/queue.ts';
import { ReadVotes } from '../read/read-votes.ts';
import { ReadingSessions } from '../read/reading-sessions.ts';
import { Watchers } from '../store/watchers/watchers.ts';
import { WatchFirewalls } from './watch-firewalls.ts';
import { MeasureLines } from './measure-lines.ts';
import { WatchRegistered } from './watch-registered.ts';
import { ReadJournals } from '../read/read-journals.ts';
import { VotesStore } from '../store/votes.store.ts';

const LOOK_AT_ARBITER = 'look-at-arbiter';
const LOOK_AT_NODES = 'look-at-nodes';
const LOOK_AT_QNETD = 'look-at-qnetd';
const SCHEDULE = 'schedule-checks';

/**
 * Reading a host is mostly waiting, and one that drops packets takes ten seconds. The limits are high enough that healthy hosts never
 * queue behind such hosts. The queue spreads the readings over their period, so that few begin together.
 */
const ARBITERS_AT_ONCE = 200;
const NODES_AT_ONCE = 500;
/** These share the login of the regular readings, and sshd allows it ten sessions. */
const QNETDS_AT_ONCE = 4;

/** A host that could not be reached this many times in a row is skipped every other time. */
const MAX_FAILURES = 2;

/**
 * Decides which hosts to skip in a regular check. A host that drops packets costs ten seconds each time, so it is checked half as often.
 * It must not be checked less often than that: otherwise the result "unreachable" would expire between two checks (`FreshnessLimits`).
 */
export class UnreachableHosts {
  private readonly failed = new Map<string, { failures: number; skipNext: boolean }>();

  /** @returns false if this check is to be skipped; the next one then is not */
  isDue(hostId: string): boolean {
    const host = this.failed.get(hostId);
    if (!host?.skipNext) return true;
    host.skipNext = false;
    return false;
  }

  /** Records the outcome of a check. */
  record(hostId: string, wasReached: boolean): void {
    const failures = (this.failed.get(hostId)?.failures ?? 0) + 1;
    if (wasReached) this.failed.delete(hostId);
    else this.failed.set(hostId, { failures, skipNext: failures >= MAX_FAILURES });
  }
}

/** Reads the nodes of an onboarded cluster and their journals, and reads them again if the result needs to be confirmed. */
@Injectable()
export class CheckNodes {
  private readonly unreachable = new UnreachableHosts();

  constructor(
    private readonly database: Database,
    private readonly sessions: ReadingSessions,
    private readonly votes: ReadVotes,
    private readonly journals: ReadJournals,
    private readonly states: VotesStore,
  ) {}

  async run(cluster: ClusterWithNodes, isRegular: boolean, checkArbiter: () => Promise<void>): Promise<void> {
    const nodes = cluster.nodes.filter((node) => !isRegular || this.unreachable.isDue(node.id));
    let answered = await this.votes.ofNodes(cluster, nodes);
    const answering = answered.map(({ node }) => node);
    for (const node of nodes) this.unreachable.record(node.id, answering.includes(node));
    if ((await this.states.awaitingSecondReading(this.database.read, [cluster.id])).length > 0) {
      await checkArbiter();
      // Waiting for a node that did not answer would only delay the alert about a split brain.
      answered = await this.votes.ofNodes(cluster, answering);
    }
    await this.journals.run(cluster, answered);
    await this.sessions.release(nodes);
  }

  forget(clusterId: string): void {
    this.journals.forget(clusterId);
  }
}

/**
 * Regularly reads the arbiters that this process watches, with their prepared instances (by default every 5 s), and the nodes of their
 * onboarded clusters (every 60 s).
 */
@Injectable()
export class WatchVotes implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly sessions: ReadingSessions,
    private readonly votes: ReadVotes,
    private readonly nodes: CheckNodes,
    private readonly registered: WatchRegistered,
    private readonly firewalls: WatchFirewalls,
    private readonly lines: MeasureLines,
    private readonly queue: LocalQueue,
    private readonly watchers: Watchers,
    private readonly loops: Loops,
  ) {}

  onModuleInit(): void {
    this.loops.register(this.queue, {
      name: LOOK_AT_ARBITER,
      concurrency: ARBITERS_AT_ONCE,
      process: (id) => this.readArbiter(id),
    });
    this.loops.register(this.queue, {
      name: LOOK_AT_NODES,
      concurrency: NODES_AT_ONCE,
      process: (id, context) => this.readNodes(id, context),
    });
    this.queue.register({ name: LOOK_AT_QNETD, concurrency: QNETDS_AT_ONCE, process: (id) => this.readQnetd(id) });
    this.queue.register({ name: SCHEDULE, concurrency: 1, process: () => this.schedule().then(() => 'done') });
    this.watchers.listen((arbiterIds) => void this.takeOver(arbiterIds));
  }

  /** Adapts the schedules of this process to the registered arbiters and clusters. Runs at boot and every minute. */
  async schedule(): Promise<void> {
    await Promise.all([this.sessions.closeIdle(), this.firewalls.closeIdle(), this.watchers.refresh()]);
    await this.registered.schedule();
    const serving = await this.arbiters.servingIds(this.database.read);
    for (const { id } of await this.arbiters.all(this.database.read)) {
      if (!this.watchers.owns(id)) continue;
      if (serving.has(id)) await this.loops.schedule(LOOK_AT_ARBITER, this.queue, id);
      for (const clusterId of await this.clusters.idsAt(this.database.read, EVERYTHING, id, 'onboarded'))
        await this.loops.schedule(LOOK_AT_NODES, this.queue, clusterId);
    }
  }

  /** Adapts the schedules of all processes, after something has changed what is to be watched. */
  async scheduleEverywhere(): Promise<void> {
    await this.schedule();
    await this.watchers.requestOfOthers(SCHEDULE, 'all');
  }

  /** The last view of an arbiter may be about to expire. Those of its nodes outlast a missed check. */
  private async takeOver(arbiterIds: readonly string[]): Promise<void> {
    for (const id of arbiterIds) await this.loops.runEarly(LOOK_AT_ARBITER, this.queue, id);
    await this.queue.wake(SCHEDULE, 'all');
  }

  /** Reads one cluster soon, both its nodes and its qnetd. The arbiter may have hundreds of others. */
  async soon(clusterId: string): Promise<void> {
    const cluster = await this.clusters.find(this.database.read, EVERYTHING, clusterId);
    if (cluster?.state !== 'onboarded') return;
    await this.loops.followUp('read-after-job', this.sessions.signal, async () => {
      await this.nodesNow(clusterId);
      await this.watchers.request({ arbiterId: cluster.arbiterId, name: LOOK_AT_QNETD, subjectId: cluster.instanceId });
    });
  }

  async arbiterNow(arbiterId: string): Promise<void> {
    await this.watchers.request({ arbiterId, name: LOOK_AT_ARBITER, subjectId: arbiterId });
  }

  /** Reads the nodes of one cluster now, to confirm what an agent or the arbiter reported. */
  async nodesNow(clusterId: string): Promise<void> {
    const arbiterId = await this.clusters.arbiterIdOf(this.database.read, EVERYTHING, clusterId);
    if (arbiterId !== null) await this.watchers.request({ arbiterId, name: LOOK_AT_NODES, subjectId: clusterId });
  }

  private async readArbiter(arbiterId: string): Promise<WorkOutcome> {
    const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, arbiterId);
    const prepared = await this.arbiters.preparedOf(this.database.read, arbiterId);
    if (!arbiter || prepared.length === 0 || !this.watchers.owns(arbiterId)) {
      this.lines.forget(arbiterId);
      await this.loops.cancel(LOOK_AT_ARBITER, this.queue, arbiterId);
      return 'done';
    }
    const unsettled = await this.votes.ofInstances(prepared, this.sessions.to(arbiter));
    // The views of the nodes should be as recent as the change that the arbiter shows.
    for (const clusterId of unsettled) await this.nodesNow(clusterId);
    await this.lines.runIfDue(arbiter, prepared, unsettled.length > 0);
    return 'done';
  }

  private async readQnetd(instanceId: string): Promise<WorkOutcome> {
    const instance = await this.arbiters.findInstance(this.database.read, instanceId);
    const arbiter = instance && (await this.arbiters.find(this.database.read, EVERYTHING, instance.arbiterId));
    if (!arbiter || instance.state !== 'prepared' || !this.watchers.owns(arbiter.id)) return 'done';
    for (const clusterId of await this.votes.ofInstances([instance], this.sessions.to(arbiter)))
      await this.nodesNow(clusterId);
    return 'done';
  }

  private async readNodes(clusterId: string, { beat }: WorkContext): Promise<WorkOutcome> {
    const cluster = await this.clusters.find(this.database.read, EVERYTHING, clusterId);
    if (cluster?.state !== 'onboarded' || !this.watchers.owns(cluster.arbiterId)) {
      this.nodes.forget(clusterId);
      await this.loops.cancel(LOOK_AT_NODES, this.queue, clusterId);
      return 'done';
    }
    await this.nodes.run(cluster, beat, () => this.arbiterNow(cluster.arbiterId));
    await this.firewalls.traceIfNeeded(cluster);
    return 'done';
  }
}
