import { Injectable, Logger, Inject } from '@nestjs/common';
import type { Arbiter, QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { hasElapsed } from '../../kernel/clock-change.ts';
import { Clock, MINUTE_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { EventLoopYielder } from '../../platform/clock/event-loop-yielder.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { Database } from '../../platform/database/database.ts';
import { LinesStore, type WatchedCluster } from '../store/lines.store.ts';
import {
  extentOf,
  isArbiterAtFault,
  isWorthStoring,
  NOT_MEASURED,
  type MeasuredCluster,
  type ClusterLines,
} from '../rules/lines/line.ts';
import {
  figuresOf,
  withSample,
  sampleOf,
  byPeer,
  type LineHistory,
  type MeasuredQnetd,
} from '../rules/lines/history.ts';
import { answer, section, type Sections } from '../../corosync/facts/sections.ts';
import { placeOf } from '../../corosync/qnetd/instance-place.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import type { QnetdClient } from '../../corosync/tools/qnetd-tool.ts';
import { readConnections } from '../../corosync/tools/ss.ts';
import { NewestViews } from '../store/newest-views.ts';
import { ReadingSessions } from '../read/reading-sessions.ts';
import { clustersIn } from '../rules/views.ts';
import { instanceSource } from '../store/source.ts';
import { nullIfFailed } from '../read/null-if-failed.ts';

/** A connection that lasts less than a minute would otherwise go uncounted. */
const AFTER_CHANGE_MS = 20 * SECOND_MS;

/** The next check of the arbiter waits for this one. */
const READ_MS = 4 * SECOND_MS;

/** By the name of the cluster. */
type Clients = ReadonlyMap<string, readonly QnetdClient[]>;

interface ReadQnetd extends MeasuredQnetd {
  readonly clients: Clients;
}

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
  private readonly log = new Logger('votes');
  /** The arbiters for which the log already says that ss fails. */
  private readonly reported = new Set<string>();

  constructor(
    private readonly database: Database,
    private readonly store: LinesStore,
    private readonly sessions: ReadingSessions,
    private readonly views: NewestViews,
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
    const qnetds = await this.readQnetds(arbiter, instances);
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

  /**
   * Reads the kernel's figures for the clients that the qnetds of an arbiter have just listed.
   * @returns by the id of the instance; without those that could not be read
   */
  private async readQnetds(
    arbiter: Arbiter,
    instances: readonly QnetdInstance[],
  ): Promise<ReadonlyMap<string, ReadQnetd>> {
    const serving: (QnetdInstance & { readonly clients: Clients })[] = [];
    for (const instance of instances) {
      const listed = clustersIn((await this.views.of(instanceSource(instance)))?.content.reading);
      const clients = new Map(listed.map(({ name, clients: own }) => [name, own]));
      if (clients.size > 0) serving.push({ ...instance, clients });
    }
    const sections = serving.length > 0 ? await this.read(arbiter, serving) : null;
    if (sections === null) return new Map();
    const connections = readConnections(section(sections, 'connections'));
    if (connections === null) this.reportOnce(arbiter);
    const byPort = Map.groupBy(connections ?? [], ({ localPort }) => localPort);
    const qnetds = serving.flatMap(({ clients, ...instance }) => {
      const started = answer(sections, `started.${placeOf(instance).key}`);
      const own = byPeer(byPort.get(instance.port) ?? []);
      return started === null ? [] : [[instance.id, { started, clients, connections: own }] as const];
    });
    return new Map(qnetds);
  }

  /** An arbiter that does not answer is reported by its regular checks. */
  private async read(arbiter: Arbiter, instances: readonly QnetdInstance[]): Promise<Sections | null> {
    const ports = instances.map(({ port }) => port);
    const range = [Math.min(...ports), Math.max(...ports)].map(String);
    const args = [...range, ...instances.map((instance) => placeOf(instance).key)];
    return this.sessions.to(arbiter).read(SCRIPTS.lookLines, { args, timeoutMs: READ_MS }).catch(nullIfFailed);
  }

  private reportOnce({ id, name }: Arbiter): void {
    if (this.reported.has(id)) return;
    this.reported.add(id);
    this.log.warn(
      `The connections to the arbiter ${name} are not measured: its "ss" is missing, or was not understood.`,
    );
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
