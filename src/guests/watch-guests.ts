import { Inject, Injectable } from '@nestjs/common';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { hasElapsed } from '../kernel/clock-change.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { SECOND_MS, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { Watchers } from '../votes/store/watchers/watchers.ts';
import { GuestsStore } from './guests.store.ts';
import { ReadGuests } from './read-guests.ts';
import { StoreReadings, type ClusterReading } from './store-readings.ts';

/** Clusters that are read together share a commit, and are due together again. */
const BATCH = 25;
/** In one run. The rest waits, so that a cluster whose node has just failed does not. */
const MOST = 250;
/** However often people ask. */
const SHORTEST_PAUSE_MS = 2 * SECOND_MS;

/** Reads the guests of each onboarded Proxmox VE cluster that this process watches: regularly, after a failure, and on request. */
@Injectable()
export class WatchGuests {
  private readonly repeat: Repeat;
  /** By the id of the cluster. */
  private readonly requested = new Map<string, Promise<void>>();

  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly guests: GuestsStore,
    private readonly read: ReadGuests,
    private readonly store: StoreReadings,
    private readonly watchers: Watchers,
    @Inject(CLOCK) private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('read-guests', () => this.run());
  }

  /** Reads one cluster, unless that has just been done. */
  refresh(cluster: ClusterWithNodes): Promise<void> {
    const work =
      this.requested.get(cluster.id) ?? this.readOne(cluster).finally(() => this.requested.delete(cluster.id));
    this.requested.set(cluster.id, work);
    return work;
  }

  private async readOne(cluster: ClusterWithNodes): Promise<void> {
    const state = await this.guests.state(this.database.read, cluster.id);
    if (state && !hasElapsed(state.triedAt, SHORTEST_PAUSE_MS, this.clock.now())) return;
    await this.store.run([{ cluster, reading: await this.read.run(cluster) }]);
  }

  private async run(): Promise<void> {
    const session = this.database.read;
    const unwatched = await this.guests.unwatched(session);
    if (unwatched.length > 0) await this.database.write((tx) => this.guests.delete(tx, unwatched));
    const due = await this.guests.due(session, this.clock.now());
    const ids = due.filter(({ arbiterId }) => this.watchers.owns(arbiterId)).map(({ id }) => id);
    for (let from = 0; from < Math.min(ids.length, MOST); from += BATCH)
      await this.readBatch(await this.clusters.findAll(session, EVERYTHING, ids.slice(from, from + BATCH)));
  }

  private async readBatch(clusters: readonly ClusterWithNodes[]): Promise<void> {
    const readings: ClusterReading[] = [];
    await this.repeat.each(clusters, BATCH, async (cluster) => {
      readings.push({ cluster, reading: await this.read.run(cluster) });
    });
    // In a fixed order, so that two processes cannot lock each other out.
    await this.store.run(readings.toSorted((a, b) => a.cluster.id.localeCompare(b.cluster.id)));
  }
}
