import { Inject, Injectable } from '@nestjs/common';
import { RebootLocksStore } from '../../inventory/reboot-locks/reboot-locks.store.ts';
import { DAY_MS, plus, type Instant } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { withoutVoteMs } from '../../votes/rules/availability.ts';
import type { ClusterEvent } from '../../votes/rules/events/event.ts';
import { rankOfEvent, type Interruption } from '../../votes/rules/interruptions.ts';
import { isCompleted } from '../../votes/rules/lock-absence.ts';
import type { Stretch } from '../../votes/rules/stretches.ts';
import {
  ReportAvailability,
  type AvailabilityReport,
  type ClusterWithHistory,
} from '../../votes/serve/availability/report-availability.ts';
import { readAll } from '../known-names.ts';
import type { ReportQuestion, ReportSource } from '../report-source.ts';
import { ReportSourcesStore } from '../report-sources.store.ts';
import { PresenceBars } from '../rules/chart-bars.ts';
import type { Body, Table } from '../rules/document.ts';
import { MAX_LISTED_EVENTS, type EventInReport } from '../rules/events-table.ts';
import {
  availabilityOverview,
  availabilityTables,
  sumOf,
  MAX_LISTED_INTERRUPTIONS,
  withWorstInterruptions,
  type AvailabilityData,
  type AvailabilityOfCluster,
  type ClusterInReport,
  type InterruptionOfCluster,
} from '../rules/kinds/availability.ts';
import { isOnlyUpdate, type Stories } from '../rules/stories.ts';
import type { NamedCluster } from '../rules/tables.ts';
import { SLACK, Worst } from '../rules/worst.ts';

interface Subject extends ClusterWithHistory {
  readonly name: string;
  readonly deletedAt: Instant | null;
  readonly hasDevice: boolean;
  /** At any time of the period. */
  readonly hadDevice: boolean;
}

@Injectable()
export class AvailabilitySource implements ReportSource {
  constructor(
    private readonly sources: ReportSourcesStore,
    private readonly accounts: ReportAvailability,
    private readonly locks: RebootLocksStore,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const { frame, words, pace } = question;
    const data = await this.read(question);
    const tables: Table[] = [];
    for (const table of availabilityTables(data, frame, words)) {
      tables.push(table);
      await pace.between();
    }
    return { ...availabilityOverview(data, frame, words), tables };
  }

  /**
   * Covers clusters that had a device in the period, including deleted ones, each from its first check on.
   * @param stories receives every update and every interruption, including those that are not listed
   */
  async read(question: ReportQuestion, stories?: Stories): Promise<AvailabilityData> {
    const { session, names, frame, pace } = question;
    const isPruned = frame.period.from < plus(frame.madeAt, -this.config.transitionsDays * DAY_MS);
    const bars = new PresenceBars(frame.period);
    const events = new Worst<EventInReport>(MAX_LISTED_EVENTS, rankOfEvent);
    let clusters: AvailabilityOfCluster[] = [];
    const unaccounted: ClusterInReport[] = [];
    const offboarded = new Set<string>();
    let isPartial = false;
    let onboarded = 0;
    let listed = 0;
    for await (const subject of this.subjects(question)) {
      await pace.between();
      const { clusterId, deletedAt, hasDevice, hadDevice } = subject;
      if (hasDevice) onboarded += 1;
      const named = { cluster: subject.name, customer: names.customer(subject.customerId) };
      const locks = stories ? (await this.locks.during(session, clusterId, frame.period)).filter(isCompleted) : [];
      for (const lock of locks) stories?.updates.add(lock, named, earlier(plus(frame.period.to, -1), lock.endedAt));
      const tell = (interruption: Interruption): void =>
        isOnlyUpdate(interruption, locks)
          ? stories?.updates.addAbsence(interruption)
          : stories?.add({ ...interruption, ...named, clusterId });
      const period = { ...frame.period, to: earlier(frame.period.to, deletedAt) };
      const own = new PresenceBars(frame.period);
      let isOnRecord = false;
      const onStretch = (stretch: Stretch, until: Instant): void => {
        if (stretch.isWithoutVote) return;
        if (stretch.from !== null || stretch.to === null) own.add([stretch], until);
        isOnRecord ||= stretch.from !== null && stretch.from < until;
      };
      const account = await this.accounts.of(subject, period, { onStretch, onUnlisted: tell });
      const measured = measuredPartOf(account);
      const wasRemoved = account.withoutVote.length > 0;
      if (!hasDevice && (hadDevice || wasRemoved)) offboarded.add(clusterId);
      if (wasRemoved && withoutVoteMs(account) === account.until - period.from) continue;
      const isUnknown = measured.times.unknown === sumOf(measured.times);
      const isLater = account.firstCheckAt !== null && account.firstCheckAt >= account.until;
      if (isUnknown && (!hasDevice || isLater) && !hadDevice) continue;
      pace.take(1);
      // Unknown time counts as not present. That would be wrong for clusters whose history was deleted, so they are listed separately.
      if (isUnknown && (!hasDevice || isLater) && (isPruned || !isOnRecord)) {
        unaccounted.push({ ...named, deletedAt });
        continue;
      }
      bars.addAll(own);
      isPartial ||= account.until < period.to;
      clusters.push({ ...named, deletedAt, ...measured });
      for (const interruption of account.interruptions) tell(interruption);
      for (const event of account.events) events.add(eventInReport(event, named));
      listed += account.interruptions.length;
      // Also on the way, to limit the memory.
      if (listed > SLACK * MAX_LISTED_INTERRUPTIONS) {
        clusters = withWorstInterruptions(clusters);
        listed = MAX_LISTED_INTERRUPTIONS;
      }
    }
    if (listed > MAX_LISTED_INTERRUPTIONS) clusters = withWorstInterruptions(clusters);
    return { clusters, unaccounted, events, bars, isPartial, onboarded, offboarded };
  }

  private async *subjects({ session, scope, frame }: ReportQuestion): AsyncGenerator<Subject> {
    const existing = await readAll((after) => this.sources.clusters(session, scope, after));
    const served = await readAll((after) => this.sources.served(session, scope, frame.period, after));
    const deleted = new Map(served.map((cluster) => [cluster.id, cluster]));
    for (const { id: clusterId, state, ...cluster } of existing) {
      const hadDevice = deleted.delete(clusterId);
      yield { ...cluster, clusterId, deletedAt: null, hasDevice: state === 'onboarded', hadDevice };
    }
    for (const cluster of deleted.values()) {
      const deletion = await this.sources.deletionOf(session, cluster);
      const name = deletion?.data.name ?? cluster.id;
      yield {
        ...cluster,
        clusterId: cluster.id,
        name,
        deletedAt: deletion?.at ?? null,
        hasDevice: false,
        hadDevice: true,
      };
    }
  }
}

/** Leaves out the time before the cluster's first check, and that without a vote. */
const measuredPartOf = (account: AvailabilityReport): Omit<AvailabilityOfCluster, keyof ClusterInReport> => {
  const { period, times, running, inMaintenance, interruptionCount, isProvisional } = account;
  const measuredSince = earlier(account.until, account.firstCheckAt ?? period.from);
  const unmeasured = measuredSince - period.from + withoutVoteMs(account);
  return {
    measuredSince,
    withoutVote: account.withoutVote,
    times: { ...times, unknown: times.unknown - unmeasured },
    running: { ...running, unknown: running.unknown - unmeasured },
    inMaintenance,
    isProvisional,
    stops: account.events.filter(({ kind }) => kind === 'no_quorum').length,
    interruptionCount,
    interruptions: account.interruptions.map(interruptionInReport),
  };
};

/* A year has tens of thousands of interruptions and events, so each keeps only what the tables show. */

const interruptionInReport = (interruption: AvailabilityReport['interruptions'][number]): InterruptionOfCluster => {
  const { from, to, presence, lengthMs, maintenanceMs, inMaintenance, findings, events } = interruption;
  const causes = findings.filter(({ severity }) => severity !== 'info').map(({ code }) => code);
  const eventKinds = [...new Set(events.map(({ kind }) => kind))];
  return { from, to, presence, lengthMs, maintenanceMs, inMaintenance, causes, eventKinds };
};

const eventInReport = (event: ClusterEvent, { cluster, customer }: NamedCluster): EventInReport => {
  const { kind, address, nodeName, cause, from, fromLatest, to, savedByVote, reasons } = event;
  return { cluster, customer, kind, address, nodeName, cause, from, fromLatest, to, savedByVote, reasons };
};

const earlier = (end: Instant, other: Instant | null): Instant => (other !== null && other < end ? other : end);
