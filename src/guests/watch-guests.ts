import { Inject, Injectable } from '@nestjs/common';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { RebootLocksStore } from '../inventory/reboot-locks/reboot-locks.store.ts';
import { hasElapsed } from '../kernel/clock-change.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock, SECOND_MS } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { Watchers } from '../votes/store/watchers/watchers.ts';
import { answer } from '../corosync/facts/sections.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { Node } from '../inventory/clusters/cluster.entity.ts';
import { hostFailure } from '../inventory/hosts/host-session.ts';
import type { Finding } from '../kernel/finding.ts';
import { EvaluateVotes } from '../votes/evaluate/evaluate-votes.ts';
import { FollowHaMaintenance } from '../votes/evaluate/follow-ha-maintenance.ts';
import { ReadingSessions } from '../votes/read/reading-sessions.ts';
import { NewestViews } from '../votes/store/newest-views.ts';
import { nodeSource } from '../votes/store/source.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import type { ClusterEvent } from '../votes/rules/events/event.ts';
import { ClusterEventsStore } from '../votes/store/events/cluster-events.store.ts';
import { GuestsStore, type Owner } from './guests.store.ts';
import type { NodeReport, GuestEvidence } from './rules/evidence/evidence.ts';
import { reportIn } from './rules/evidence/read-report.ts';
import { singleFailures } from './rules/prediction/loss.ts';
import {
  eventsNeededSince,
  firstState,
  nextState,
  type ReadingProblem,
  type Reading,
  type State,
} from './rules/next-state.ts';
import { hasLostGuests } from './rules/recovery.ts';

/** Clusters that are read together share a commit, and are due together again. */
const BATCH = 25;
/** In one run. The rest waits, so that a cluster whose node has just failed does not. */
const MOST = 250;
/** However often people ask. */
const SHORTEST_PAUSE_MS = 2 * SECOND_MS;

/** The script gives up after six seconds. */
const READ_MS = 8 * SECOND_MS;

interface ClusterReading {
  readonly cluster: Owner;
  readonly reading: Reading;
}

/** What a reading changes. The evidence is null, and an event is left out, if it stays as it is. */
interface Change {
  readonly cluster: Owner;
  readonly before: State | null;
  readonly state: State;
  readonly evidence: GuestEvidence | null;
  readonly events: readonly ClusterEvent[];
  /** The absences of nodes that have cost guests, whether or not they have changed. */
  readonly losses: readonly ClusterEvent[];
}

const differ = (one: unknown, other: unknown): boolean => JSON.stringify(one) !== JSON.stringify(other);
const versionOf = (state: State | null): unknown => state && [state.triedAt, state.notNeeded, state.confirmations];

/** Stores what readings have changed: the evidence, the state, and the guests of the nodes that were down. */
@Injectable()
export class StoreReadings {
  constructor(
    private readonly database: Database,
    private readonly guests: GuestsStore,
    private readonly events: ClusterEventsStore,
    private readonly locks: RebootLocksStore,
    @Inject(FollowHaMaintenance) private readonly haMaintenance: Pick<FollowHaMaintenance, 'endFor'>,
  ) {}

  /** They share one commit. The predictions are made before it, so that a large cluster holds up no other writer. */
  async run(readings: readonly ClusterReading[]): Promise<void> {
    const yielder = new EventLoopYielder();
    const changes: Change[] = [];
    for (const one of readings) {
      await yielder.yieldIfDue();
      changes.push(await this.changeBy(one));
    }
    await this.database.write(async (tx) => {
      for (const change of changes) await this.store(tx, change);
    });
    // In a commit of its own, because the evaluation of votes locks a vote state before its events.
    const losses = changes.flatMap((change) => change.losses);
    if (losses.length > 0) await this.database.write((tx) => this.haMaintenance.endFor(tx, losses));
  }

  private async changeBy({ cluster, reading }: ClusterReading): Promise<Change> {
    const session = this.database.read;
    const before = await this.guests.state(session, cluster.id);
    const start = before ?? firstState(reading.at);
    const stored = await this.guests.evidence(session, cluster.id);
    const known = await this.events.since(session, cluster.id, eventsNeededSince(start));
    const locks = known[0] ? await this.locks.during(session, cluster.id, { from: known[0].from, to: reading.at }) : [];
    const { state, evidence, events } = nextState(start, stored, { ...reading, locks }, known);
    const changed = events.filter(({ guests }, index) => differ(guests, known[index]?.guests));
    const losses = events.filter((event) => hasLostGuests(event, state.notNeeded));
    return { cluster, before, state, evidence: differ(evidence, stored) ? evidence : null, events: changed, losses };
  }

  /** Meanwhile, somebody may have marked a guest, or asked for a later reading. The cluster then is still due, or no longer. */
  private async store(tx: Transaction, { cluster, before, state, evidence, events }: Change): Promise<void> {
    const row = await this.guests.stateForChange(tx, cluster.id);
    if (differ(versionOf(row), versionOf(before)) || (row && row.triedAt > state.triedAt)) return;
    if (evidence) await this.guests.putEvidence(tx, cluster, evidence);
    for (const { id, guests } of events) await this.events.setGuests(tx, id, guests ?? []);
    await this.guests.putState(tx, cluster, row, state, state.triedAt);
  }
}

const problemOf = ({ code }: Finding): ReadingProblem => {
  if (code === 'ssh_output_too_large') return 'too_large';
  return code === 'signature_needed' || code === 'window_needed' ? 'refused' : 'node_absent';
};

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
    private readonly sessions: ReadingSessions,
    private readonly views: NewestViews,
    private readonly votes: EvaluateVotes,
    private readonly store: StoreReadings,
    private readonly watchers: Watchers,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('read-guests', () => this.run());
  }

  /** Reads one cluster, unless that has just been done. */
  refresh(cluster: ClusterWithNodes): Promise<void> {
    return this.requested.getOrInsertComputed(cluster.id, (id) =>
      this.readOne(cluster).finally(() => this.requested.delete(id)),
    );
  }

  private async readOne(cluster: ClusterWithNodes): Promise<void> {
    const state = await this.guests.state(this.database.read, cluster.id);
    if (state && !hasElapsed(state.triedAt, SHORTEST_PAUSE_MS, this.clock.now())) return;
    await this.store.run([{ cluster, reading: await this.read(cluster) }]);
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
      readings.push({ cluster, reading: await this.read(cluster) });
    });
    // In a fixed order, so that two processes cannot lock each other out.
    await this.store.run(readings.toSorted((a, b) => a.cluster.id.localeCompare(b.cluster.id)));
  }

  /** Asks the nodes about their guests, over the connections in which their votes are read. */
  private async read(cluster: ClusterWithNodes): Promise<Reading> {
    const at = this.clock.now();
    const results = await Promise.all(cluster.nodes.map((node) => this.ofNode(node)));
    if (this.watchers.owns(cluster.arbiterId)) await this.sessions.release(cluster.nodes);
    else await this.sessions.close(cluster.nodes);
    const { views } = await this.votes.run(cluster);
    const drained = views.nodes.flatMap((view) => ('quorum' in view && view.details?.haMaintenance) || []);
    return { at, results, failures: singleFailures(views, 'healthy', cluster.nodes), drained };
  }

  /** A node that did not answer for its vote is not waited for. */
  private async ofNode(node: Node): Promise<NodeReport | ReadingProblem> {
    const view = await this.views.of(nodeSource(node));
    if (view && 'unreachable' in view.content) return 'node_absent';
    try {
      const sections = await this.sessions.to(node).read(SCRIPTS.lookGuests, { timeoutMs: READ_MS });
      const report = reportIn(answer(sections, 'guestFacts') ?? '', this.clock.now());
      return typeof report === 'string' || report.node.name === node.name ? report : 'unreadable';
    } catch (thrown) {
      return problemOf(hostFailure(thrown));
    }
  }
}
