import { Injectable } from '@nestjs/common';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { AvailabilityTally, type Availability, type AvailabilityQuestion } from '../../rules/availability.ts';
import type { ClusterEvent } from '../../rules/events/event.ts';
import type { Interruption } from '../../rules/interruptions.ts';
import { JUDGING_MS } from '../../rules/state-now.ts';
import { Stretches, type Stretch } from '../../rules/stretches.ts';
import { Clock, type Instant, type Period } from '../../../kernel/time.ts';
import { MaintenanceStore } from '../../../inventory/maintenance/maintenance.store.ts';
import { Database } from '../../../platform/database/database.ts';
import { onlyCustomer } from '../../../kernel/scope.ts';
import type { Caller } from '../../../kernel/caller.ts';
import { EventLoopYielder } from '../../../platform/clock/event-loop-yielder.ts';
import { ClusterEventsStore } from '../../store/events/cluster-events.store.ts';
import { VotesStore } from '../../store/votes.store.ts';
import { HistoryStore } from '../../store/history.store.ts';

/** The most interruptions in a response. The vote history contains every change. */
const MAX_INTERRUPTIONS = 500;

export interface ShownInterruption extends Interruption {
  readonly findings: readonly Finding[];
}

/** What is needed to report on a cluster, even after it was deleted. */
export interface ClusterWithHistory {
  readonly clusterId: string;
  readonly customerId: string;
  readonly arbiterId: string;
}

export interface AvailabilityReport extends Availability {
  readonly clusterId: string;
  readonly period: Period;
  /** The end of the reported time: now, if the period has not ended. */
  readonly until: Instant;
  /** When the cluster was first checked, if that was after the period began. */
  readonly firstCheckAt: Instant | null;
  readonly interruptions: readonly ShownInterruption[];
  /** All that overlap the reported time, oldest first. */
  readonly events: readonly ClusterEvent[];
  /** A node has not told yet what happened in the period, so the figures may still change. */
  readonly isProvisional: boolean;
}

/** For reports that need more than the totals. */
export interface AvailabilityListener extends Pick<AvailabilityQuestion, 'onUnlisted'> {
  /** Receives each stretch, oldest first, with the end of the reported time. */
  readonly onStretch?: (stretch: Stretch, until: Instant) => void;
}

@Injectable()
export class ReportAvailability {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly votes: VotesStore,
    private readonly history: HistoryStore,
    private readonly events: ClusterEventsStore,
    private readonly windows: MaintenanceStore,
    private readonly clock: Clock,
  ) {}

  /**
   * Reports the availability of a cluster's vote in a period, up to now.
   * @throws `notFound`
   */
  async run({ scope }: Pick<Caller, 'scope'>, clusterId: string, period: Period): Promise<AvailabilityReport> {
    const { customerId, arbiterId } = await this.clusters.require(this.database.read, scope, clusterId);
    return this.of({ clusterId, customerId, arbiterId }, period);
  }

  /** The same from the stored history, even if the cluster was deleted. */
  async of(
    cluster: ClusterWithHistory,
    period: Period,
    { onStretch, onUnlisted }: AvailabilityListener = {},
  ): Promise<AvailabilityReport> {
    const session = this.database.read;
    const { clusterId } = cluster;
    const scope = onlyCustomer(cluster.customerId);
    const now = this.clock.now();
    const stored = await this.votes.findState(session, scope, clusterId);
    const evidenceUntil = stored && (stored.freshUntil ?? stored.judgedAt);
    const until = endOf(period, now, evidenceUntil);
    const reported = { from: period.from, to: until };
    const windows = await this.windows.over(session, cluster, reported);
    const account = new AvailabilityTally({
      period: reported,
      windows,
      mostInterruptions: MAX_INTERRUPTIONS,
      onUnlisted,
    });
    const events = await this.events.during(session, clusterId, reported);
    let firstCheckAt: Instant | null = null;
    const onNext = (stretch: Stretch): void => {
      if (stretch.from === null && stretch.to !== null && stretch.to > period.from) firstCheckAt = stretch.to;
      account.add(stretch);
      onStretch?.(stretch, until);
    };
    const stretches = new Stretches(events, onNext, await this.history.offboardings(session, clusterId));
    const yielder = new EventLoopYielder();
    for await (const piece of this.history.changes(session, scope, clusterId, reported)) {
      for (const change of piece) stretches.add(change);
      await yielder.yieldIfDue();
    }
    stretches.end(evidenceUntil);
    const { interruptions, ...total } = account.total();
    const changeIds = interruptions.flatMap(({ changeId }) => changeId ?? []);
    const findings = await this.history.findings(session, scope, changeIds);
    return {
      ...total,
      clusterId,
      period,
      until,
      firstCheckAt,
      events,
      isProvisional: evidenceUntil !== null && (evidenceUntil < until || events.some(isUnanswered)),
      interruptions: interruptions.map((interruption) => ({
        ...interruption,
        findings: findings.get(interruption.changeId ?? '') ?? [],
      })),
    };
  }
}

const isUnanswered = ({ kind, to }: ClusterEvent): boolean =>
  to === null && (kind === 'unchecked' || kind === 'node_down');

/** If the views have just expired, the cluster is about to be evaluated again, so the report ends at that moment. */
const endOf = ({ from, to }: Period, now: Instant, evidenceUntil: Instant | null): Instant => {
  const isJustStale = evidenceUntil !== null && evidenceUntil < now && now - evidenceUntil <= JUDGING_MS;
  return Math.max(from, Math.min(to, isJustStale ? evidenceUntil : now)) as Instant;
};
