import { Injectable } from '@nestjs/common';
import { hasElapsed } from '../../kernel/clock-change.ts';
import type { ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { Clock, MINUTE_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { inventoryOf, type Evaluation } from './evaluate-votes.ts';
import { hasTwoVotes } from '../rules/split-brain.ts';
import type { VoteState } from '../rules/vote-state.ts';
import type { Source } from '../store/source.ts';

/** How long after a change a cluster is checked more often, because its state may still be settling. */
const UNSETTLED_MS = 5 * MINUTE_MS;
/** The shortest time between two extra checks of a cluster's nodes. */
const PAUSE_MS = 2 * SECOND_MS;
/**
 * The longest, while no more than this many clusters are unhealthy. The arbiter shows neither that a node lets Umpire in again, nor that a
 * cluster without its vote has stopped, nor that a node has booted without finding its peer. It lasts until every grace period has ended.
 */
const CLOSE_WATCH = { pauseMs: 10 * SECOND_MS, clusters: 400, forMs: 12 * MINUTE_MS };

/**
 * The most extra checks per second over all clusters. When an arbiter that serves thousands of clusters fails, logging in to all their nodes
 * at once would leave no time for the reports of the agents, nor for alerts. With the regular checks, this covers 3,000 clusters in 40 s.
 */
const MAX_PER_SECOND = 40;

const NOTHING: ReadonlySet<string> = new Set();

interface Note {
  readonly instanceId: string;
  readonly sources: readonly Source[];
  readonly registration: string;
  /** When its state last changed, or its findings were new; null while it is healthy. */
  readonly changedAt: Instant | null;
  /** Its state, with the presence of its vote and whether the arbiter grants it. A site that returns shows there first. */
  readonly state: string;
  /** The combinations of findings that it has had in this state. */
  readonly seen: ReadonlySet<string>;
  /** When the last extra check of its nodes was granted. */
  readonly checkedAt: Instant | null;
  /** When its nodes were last read before the evaluation. */
  readonly readAt: number;
  readonly isVoteAbsent: boolean;
  /** The arbiter does not show what happens to the cluster. */
  readonly needsNodes: boolean;
  /** Whether it has had two votes, and no extra check of its nodes was granted since it is healthy again. */
  readonly hadTwoVotes: boolean;
  /** When anything in its stored state last changed. */
  readonly storedAt: Instant;
}

/**
 * What this process remembers of the clusters that it has evaluated: the sources used, the registration at that time, and whether the
 * cluster is healthy. This only saves work: a cluster that is not remembered is evaluated again.
 */
@Injectable()
export class EvaluatedClusters {
  private readonly notes = new Map<string, Note>();
  /** The unhealthy clusters, by instance. */
  private readonly unhealthy = new Map<string, Set<string>>();
  /** Clusters whose extra check was due but exceeded the limit. It stays due, however long that takes. */
  private readonly overdue = new Map<string, Note>();
  /** The instances whose arbiter did not answer its last check. */
  private readonly silent = new Set<string>();
  private unhealthyCount = 0;
  private granted = { second: 0, checks: 0 };

  constructor(private readonly clock: Clock) {}

  /** @param since when the cluster entered its state; for a cluster that is new to this process, that is not now */
  note({ cluster, vote, sources, views, at }: Evaluation, since: Instant = at, storedAt: Instant = at): void {
    const { id, instanceId } = cluster;
    const before = this.notes.get(id);
    const change = changeSince(before, vote, before ? at : since);
    const checkedAt = before?.checkedAt ?? null;
    const registration = registrationOf(cluster);
    const readAt = Math.max(0, ...views.nodes.flatMap((view) => (view.source === 'push' ? [] : view.at)));
    const isVoteAbsent = vote.state === 'at-risk' && vote.presence === 'absent';
    const hadTwoVotes = hasTwoVotes(vote) || before?.hadTwoVotes === true;
    const note = {
      instanceId,
      sources,
      registration,
      ...change,
      checkedAt,
      readAt,
      isVoteAbsent,
      needsNodes: vote.arbiter.vote !== 'ack',
      hadTwoVotes,
      storedAt,
    };
    this.forget(id);
    this.notes.set(id, note);
    // The arbiter's list alone can show the repair. If that is then missing once, old views of the nodes would show two votes again.
    if (hadTwoVotes && vote.state === 'ok') this.overdue.set(id, note);
    if (change.changedAt === null) return;
    this.unhealthy.getOrInsert(instanceId, new Set()).add(id);
    this.unhealthyCount += 1;
  }

  forget(clusterId: string): void {
    const note = this.notes.get(clusterId);
    if (!note) return;
    this.notes.delete(clusterId);
    this.overdue.delete(clusterId);
    if (this.unhealthy.get(note.instanceId)?.delete(clusterId)) this.unhealthyCount -= 1;
  }

  /** Whether the cluster was evaluated with its current registration. */
  isEvaluated(cluster: ClusterWithNodes): boolean {
    return this.notes.get(cluster.id)?.registration === registrationOf(cluster);
  }

  /** When its stored state last changed, as far as this process knows. */
  storedAt(clusterId: string): Instant | undefined {
    return this.notes.get(clusterId)?.storedAt;
  }

  /** The sources used for the last evaluation of a cluster; null if this process has not evaluated it. */
  sourcesOf(clusterId: string): readonly Source[] | null {
    return this.notes.get(clusterId)?.sources ?? null;
  }

  /** The clusters of an instance for which `claimCheck` grants a check now. */
  claimChecksOf(instanceId: string): readonly string[] {
    return [...(this.unhealthy.get(instanceId) ?? [])].filter((clusterId) => this.claimCheck(clusterId));
  }

  noteArbiterCheck(instanceId: string, wasReached: boolean): void {
    if (wasReached) this.silent.delete(instanceId);
    else this.silent.add(instanceId);
  }

  /**
   * The extra checks that must not wait for the next reading of an arbiter, as far as the limit allows now: those that exceeded the limit,
   * and those whose arbiter is silent, because such readings are 15 s apart.
   */
  claimOverdueChecks(): readonly string[] {
    const now = this.clock.now();
    for (const clusterId of [...this.silent].flatMap((instanceId) => [...(this.unhealthy.get(instanceId) ?? [])])) {
      const note = this.notes.get(clusterId);
      if (note && isCheckDue(note, this.unhealthyCount, now)) this.overdue.set(clusterId, note);
    }
    const next = [...this.overdue].toSorted(([, a], [, b]) => byUrgency(a, b)).slice(0, MAX_PER_SECOND);
    return next.map(([clusterId]) => clusterId).filter((clusterId) => this.claimCheck(clusterId));
  }

  /**
   * Whether the caller is to check the nodes of a cluster now, in addition to the regular checks. That is so after the state of an unhealthy
   * cluster changed, and then after three times as long each time, up to `CLOSE_WATCH`.
   */
  claimCheck(clusterId: string): boolean {
    const note = this.notes.get(clusterId);
    const now = this.clock.now();
    if (!note || !(this.overdue.has(clusterId) || isCheckDue(note, this.unhealthyCount, now))) return false;
    if (!this.grant(now)) {
      this.overdue.set(clusterId, note);
      return false;
    }
    this.overdue.delete(clusterId);
    this.notes.set(clusterId, { ...note, checkedAt: now, hadTwoVotes: note.hadTwoVotes && note.changedAt !== null });
    return true;
  }

  private grant(now: Instant): boolean {
    const second = Math.floor(now / SECOND_MS);
    const checks = second === this.granted.second ? this.granted.checks + 1 : 1;
    if (checks > MAX_PER_SECOND) return false;
    this.granted = { second, checks };
    return true;
  }
}

/**
 * A device that cannot connect reads differently each time: it is connecting, has just failed, or pauses and does not answer. If that
 * counted as a change, each check would cause the next one. So findings count without their details, and only the first time.
 */
const changeSince = (
  before: Note | undefined,
  vote: VoteState,
  at: Instant,
): Pick<Note, 'changedAt' | 'state' | 'seen'> => {
  const state = `${vote.state} ${vote.presence} ${vote.arbiter.vote === 'ack'}`;
  if (vote.state === 'ok') return { changedAt: null, state, seen: NOTHING };
  const findings = vote.findings.map(({ code, subject }) => `${code} ${subject}`).join();
  const seen = before?.state === state ? before.seen : NOTHING;
  if (before && seen.has(findings)) return { changedAt: before.changedAt, state, seen };
  return { changedAt: at, state, seen: new Set(seen).add(findings) };
};

/** A vote that is known to be missing can wait. Otherwise the nodes that were read last go first: their regular check is furthest away. */
const byUrgency = (a: Note, b: Note): number => Number(a.isVoteAbsent) - Number(b.isVoteAbsent) || b.readAt - a.readAt;

const isCheckDue = ({ changedAt, checkedAt, needsNodes }: Note, unhealthy: number, now: Instant): boolean => {
  const isClose = unhealthy <= CLOSE_WATCH.clusters;
  if (changedAt === null) return false;
  if (hasElapsed(changedAt, isClose ? CLOSE_WATCH.forMs : UNSETTLED_MS, now) && !(isClose && needsNodes)) return false;
  if (checkedAt === null) return true;
  const pauseMs = Math.max(PAUSE_MS, 2 * (checkedAt - changedAt));
  return hasElapsed(checkedAt, isClose ? Math.min(pauseMs, CLOSE_WATCH.pauseMs) : pauseMs, now);
};

/** The version shows whether the cluster was off-boarded and onboarded again in the meantime. */
const registrationOf = (cluster: ClusterWithNodes): string => JSON.stringify([cluster.version, inventoryOf(cluster)]);
