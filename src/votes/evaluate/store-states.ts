import { Inject, Injectable } from '@nestjs/common';
import { isInFuture } from '../../kernel/clock-change.ts';
import { AuditStore } from '../../audit/audit.store.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { Clock, iso, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import type { Transaction } from '../../platform/database/database.ts';
import { SharedTimes } from '../store/shared-times/shared-times.ts';
import { JournalCursorsStore } from '../store/events/journal-cursors.store.ts';
import { FreshnessStore } from '../store/freshness.store.ts';
import { sourcesOf, type Evaluation } from './evaluate-votes.ts';
import { conditionsIn } from '../rules/events/checked-events.ts';
import { countedThroughout, limitsOf, type Heard } from '../rules/cadence.ts';
import type { ClusterViews } from '../rules/views.ts';
import type { Source } from '../store/source.ts';
import { EvaluatedClusters } from './evaluated-clusters.ts';
import { FollowHaMaintenance, type Evaluated } from './follow-ha-maintenance.ts';
import { RecordEvents, type Checked } from './record-events.ts';
import { RecordHistory, type NewTransition } from './record-history.ts';
import type { VoteStateRow } from '../store/vote.entity.ts';
import { VotesStore } from '../store/votes.store.ts';
import { Watchers } from '../store/watchers/watchers.ts';
import { findingsKey, info, warning, type Finding } from '../../kernel/finding.ts';

type Change = StateChange & Evaluated;

/** Stores evaluations that differ from the last one, with a transition for each change of state or presence. */
@Injectable()
export class StoreStates {
  constructor(
    private readonly votes: VotesStore,
    private readonly history: RecordHistory,
    private readonly freshness: FreshnessStore,
    private readonly events: RecordEvents,
    private readonly cursors: JournalCursorsStore,
    private readonly audit: AuditStore,
    private readonly evaluated: EvaluatedClusters,
    private readonly times: SharedTimes,
    private readonly haMaintenance: FollowHaMaintenance,
    @Inject(Watchers) private readonly watchers: Pick<Watchers, 'owns'>,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  async run(tx: Transaction, evaluations: readonly Evaluation[]): Promise<void> {
    if (evaluations.length === 0) return;
    const changes = await this.changesBy(tx, evaluations);
    const rows = changes.flatMap(({ row }) => row ?? []);
    const extended = changes.flatMap(({ row, known, evaluation: { cluster, freshUntil } }) =>
      row || known?.freshUntil === freshUntil
        ? []
        : [{ clusterId: cluster.id, freshUntil, isWatchedHere: this.watchers.owns(cluster.arbiterId) }],
    );
    const inFuture = changes.flatMap(({ known, evaluation: { cluster, at } }) =>
      known && isInFuture(known.judgedAt, at) ? [{ clusterId: cluster.id, at }] : [],
    );
    const transitions = changes.flatMap((change) => change.transitions);
    await this.votes.putStates(tx, rows);
    await this.times.extendStates(tx, extended);
    await this.votes.clampFutureTransitions(tx, inFuture);
    const flapping = await this.history.run(tx, transitions, this.clock.now());
    const events = changes.flatMap(({ row, known }) =>
      row && row.state !== known?.state && !flapping.has(row.clusterId) ? auditOf(row, known) : [],
    );
    await this.events.run(tx, changes.flatMap(checkedIn), this.clock.now());
    await this.haMaintenance.run(tx, changes);
    await this.audit.recordAll(tx, THE_SERVICE, events);
    tx.afterCommit(() => {
      for (const { evaluation, row, known } of changes) {
        const stored = row ?? known;
        this.evaluated.note(evaluation, stored?.since, stored?.judgedAt);
      }
    });
  }

  /** Deletes the states of clusters that are no longer watched, and closes their history, which is kept. */
  async forget(tx: Transaction, clusterIds: readonly string[]): Promise<void> {
    if (clusterIds.length === 0) return;
    const known = await this.votes.statesForChange(tx, clusterIds);
    const now = this.clock.now();
    const transitions = [...known.values()].map((state) => closing(state, now));
    await this.history.run(tx, transitions, now);
    const ends = [...known.values()].map((state) => lastCheckOf(state, now));
    await this.events.run(tx, ends, now);
    await this.haMaintenance.forget(tx, clusterIds, now);
    for (const clusterId of clusterIds) {
      await this.votes.forgetCluster(tx, clusterId);
      await this.cursors.delete(tx, clusterId);
      this.evaluated.forget(clusterId);
    }
  }

  /** Skips evaluations that are older than the stored one. */
  private async changesBy(tx: Transaction, evaluations: readonly Evaluation[]): Promise<readonly Change[]> {
    const ids = evaluations.map(({ cluster }) => cluster.id);
    const before = await this.votes.statesForChange(tx, ids);
    const changes: Change[] = [];
    for (const evaluation of evaluations) {
      const { cluster, at } = evaluation;
      const known = before.get(cluster.id);
      if (known && known.judgedAt > at && !isInFuture(known.judgedAt, at)) continue;
      const gap = known && gapBetween(known, at);
      const isUnwatched = gap && !(await this.wasWatched(tx, evaluation, gap.at));
      const unwatchedSince = isUnwatched ? gap.at : undefined;
      changes.push({ evaluation, known, unwatchedSince, ...stateChange(known, evaluation, isUnwatched ? gap : null) });
    }
    return changes;
  }

  /**
   * Whether the arbiter and every node were read without a gap until the evaluation. Then the evaluation is merely late, and the stored state
   * held until now.
   * @param since when the first view behind the stored state expired
   */
  private async wasWatched(tx: Transaction, { cluster, views, at }: Evaluation, since: Instant): Promise<boolean> {
    const { arbiterFreshMs, nodeFreshMs } = limitsOf(this.config.cadence);
    const { instance, nodes } = sourcesOf(cluster);
    for (const source of [instance, ...nodes.filter(({ kind }) => kind === 'node')]) {
      const heard = [...(await this.freshness.heardSince(tx, source, since)), ...newestHeard(views, source)];
      const limitMs = source.kind === 'arbiter' ? arbiterFreshMs : nodeFreshMs;
      if (!countedThroughout(heard, since, at, limitMs)) return false;
    }
    return true;
  }
}

/** On PostgreSQL, the view in memory may be later than the stored one. */
const newestHeard = ({ arbiter, nodes }: ClusterViews, source: Source): Heard[] => {
  const view =
    source.kind === 'arbiter' ? arbiter : nodes.find((one) => one.id === source.nodeId && one.source === source.kind);
  return view?.unchanged ? [{ from: view.unchanged.from, to: view.at }] : [];
};

const checkedIn = ({ row, evaluation: { cluster, vote, views, at }, unwatchedSince }: Change): Checked[] => {
  const { nodes } = views.inventory;
  return row ? [{ cluster, nodeCount: nodes.length, conditions: conditionsIn(vote, nodes), at, unwatchedSince }] : [];
};

/** Events end when their evidence expires at the latest, so that they do not cover time in which nobody watched. */
const lastCheckOf = ({ clusterId: id, customerId, freshUntil }: VoteStateRow, now: Instant): Checked => ({
  cluster: { id, customerId },
  nodeCount: null,
  conditions: [],
  at: Math.min(freshUntil ?? now, now) as Instant,
});

const auditOf = ({ clusterId, customerId, state: to, findings }: VoteStateRow, before: VoteStateRow | undefined) => ({
  customerId,
  event: {
    kind: 'vote.changed',
    data: { clusterId, from: before?.state ?? null, to, findings: findings.map((finding) => finding.code) },
  } as const,
});

/** The database changes that an evaluation causes. */
interface StateChange {
  /** The new row; null if nothing has changed. */
  readonly row: VoteStateRow | null;
  readonly transitions: readonly NewTransition[];
}

/** An evaluation is due when the first view expires. If it is later than this, the service was not watching. */
const UNWATCHED_MS = 15 * SECOND_MS;

/** @param gap the time before the evaluation in which the service did not watch, see `gapBetween` */
const stateChange = (
  before: VoteStateRow | undefined,
  evaluation: Evaluation,
  gap: NewTransition | null,
): StateChange => {
  const isGapNews = gap && before && before.presence !== 'unknown';
  const known = isGapNews ? { ...before, state: gap.to, presence: gap.presence, since: gap.at } : before;
  const row = rowOf(known, evaluation);
  const { clusterId, customerId, state, presence, findings, judgedAt: at } = row;
  const transitions = isGapNews ? [gap] : [];
  if (known?.state !== state || known.presence !== presence)
    transitions.push({ clusterId, customerId, at, from: known?.state ?? null, to: state, presence, findings });
  const isUnchanged = before && !gap && !isInFuture(before.judgedAt, at) && !differs(before, row);
  return { row: isUnchanged ? null : row, transitions };
};

const rowOf = (known: VoteStateRow | undefined, { cluster, vote, at, freshUntil }: Evaluation): VoteStateRow => {
  const { state, presence, findings, arbiter, lossesSurvived, votes } = vote;
  return {
    clusterId: cluster.id,
    customerId: cluster.customerId,
    state,
    presence,
    findings,
    since: known?.state === state ? (Math.min(known.since, at) as Instant) : at,
    arbiterVote: arbiter.vote,
    lossesWithArbiter: lossesSurvived.withArbiter,
    lossesWithoutArbiter: lossesSurvived.withoutArbiter,
    votes,
    judgedAt: at,
    freshUntil,
    evaluateAt: at,
  };
};

/**
 * Ends the history of a cluster that is no longer watched, at the time when its last views expired. Otherwise its last state would seem to
 * continue, and the time without events after it would count as time in which it ran.
 */
const closing = (before: VoteStateRow, now: Instant): NewTransition => {
  const at = Math.min(before.freshUntil ?? now, now) as Instant;
  return toUnknown(before, at, info('vote_watched_no_more', 'service'));
};

const toUnknown = ({ clusterId, customerId, state }: VoteStateRow, at: Instant, finding: Finding): NewTransition => ({
  clusterId,
  customerId,
  at,
  from: state,
  to: 'unknown',
  presence: 'unknown',
  findings: [finding],
});

/**
 * Marks the time in which the service did not watch, for example because it was down, as unknown. It begins when the last views expired.
 * Null if the evaluation came on time.
 */
const gapBetween = (before: VoteStateRow, now: Instant): NewTransition | null => {
  const { freshUntil } = before;
  if (freshUntil === null || now - freshUntil <= UNWATCHED_MS) return null;
  const finding = warning('vote_not_watched', 'service', { from: iso(freshUntil), to: iso(now) });
  return toUnknown(before, freshUntil, finding);
};

/** Whether anything differs that users or alerts see. */
const differs = (known: VoteStateRow, now: VoteStateRow): boolean =>
  known.state !== now.state ||
  known.presence !== now.presence ||
  known.lossesWithArbiter !== now.lossesWithArbiter ||
  known.lossesWithoutArbiter !== now.lossesWithoutArbiter ||
  known.arbiterVote !== now.arbiterVote ||
  JSON.stringify(known.votes) !== JSON.stringify(now.votes) ||
  findingsKey(known.findings) !== findingsKey(now.findings);
