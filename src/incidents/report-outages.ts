import { Injectable } from '@nestjs/common';
import { AlertRulesStore } from '../alerts/alert-rules.store.ts';
import { ignoreOvertaken } from '../alerts/keep-alerts.ts';
import { alertRule } from '../alerts/rules/rule.ts';
import { KEYS } from '../diagnosis/rules/cause.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { MaintenanceStore } from '../inventory/maintenance/maintenance.store.ts';
import { hasElapsed } from '../kernel/clock-change.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock, DAY_MS, instant, MINUTE_MS, plus, SECOND_MS, type Instant, type Period } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database, type Session } from '../platform/database/database.ts';
import { completeUntil } from '../votes/rules/events/cursor.ts';
import type { ClusterEvent } from '../votes/rules/events/event.ts';
import { overlap, spanOf } from '../votes/rules/events/spans.ts';
import { ClusterEventsStore } from '../votes/store/events/cluster-events.store.ts';
import { JournalCursorsStore } from '../votes/store/events/journal-cursors.store.ts';
import { DigestStore } from './digest.store.ts';
import { IncidentsStore } from './incidents.store.ts';
import { MembersStore } from './members.store.ts';
import {
  groupOverlapping,
  hasUnseenEnd,
  pastEventsIn,
  periodOf,
  coincides,
  isInMaintenance,
  isSilenced,
  unreported,
  type PastEvent,
} from './rules/outages.ts';
import { StoreOutage, type OutageReport } from './store-outage.ts';

/** What was learned just before Umpire stopped is still reported after a downtime this long. */
const AFTER_DOWNTIME_MS = 7 * DAY_MS;
/** No node boots faster. A shorter event is the remainder of a longer one, and the next journal removes it. */
const SHORTEST_BOOT_MS = 3 * SECOND_MS;
/** Without the journals of all nodes, an event is partly guessed. So it waits this long for a node that does not answer. */
const LONGEST_WAIT_MS = 15 * MINUTE_MS;
/** The nodes of a site do not return at the same moment, and the incident of a dark site ends a little after they have. */
const SETTLING_MS = 45 * SECOND_MS;

/** Finds the stops and crashes that are over, and of which nobody was told. */
@Injectable()
export class ReportOutages {
  private readonly loop: Repeat;
  private checkedAt: Instant;

  constructor(
    private readonly database: Database,
    private readonly events: ClusterEventsStore,
    private readonly cursors: JournalCursorsStore,
    private readonly clusters: ClustersStore,
    private readonly incidents: IncidentsStore,
    private readonly members: MembersStore,
    private readonly settings: AlertRulesStore,
    private readonly calendar: MaintenanceStore,
    private readonly digest: DigestStore,
    private readonly store: StoreOutage,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.checkedAt = plus(clock.now(), -AFTER_DOWNTIME_MS);
    this.loop = loops.add('report-outages', () => this.run());
  }

  /** Looks at each event for a while, because it may have to wait, and because another worker may commit it late. */
  async run(): Promise<void> {
    const now = this.clock.now();
    const since = instant(Math.min(this.checkedAt, now) - LONGEST_WAIT_MS - MINUTE_MS);
    const learned = Map.groupBy(await this.events.stopsAndCrashes(this.database.read, since), (one) => one.clusterId);
    let checked = 0;
    await this.loop.each([...learned], 1, async ([clusterId, events]) => {
      await this.report(clusterId, events, now);
      checked += 1;
    });
    if (checked === learned.size) this.checkedAt = now;
  }

  /** Safe beside other workers: the slower one saves nothing. */
  private async report(clusterId: string, learned: readonly ClusterEvent[], now: Instant): Promise<void> {
    for (;;) {
      const report = await this.nextReport(this.database.read, clusterId, learned, now);
      if (report === null) return;
      if ((await this.database.write((tx) => this.store.run(tx, report, now)).catch(ignoreOvertaken)) === false) return;
    }
  }

  private async nextReport(
    session: Session,
    clusterId: string,
    learned: readonly ClusterEvent[],
    now: Instant,
  ): Promise<OutageReport | null> {
    const past = pastEventsIn(learned).toSorted((a, b) => a.from - b.from || a.id.localeCompare(b.id));
    const cluster = past.length === 0 ? null : await this.clusters.find(session, EVERYTHING, clusterId);
    if (cluster?.state !== 'onboarded') return null;
    const { customerId, arbiterId, name: clusterName } = cluster;
    const period = periodOf(past);
    const related = await this.incidents.ofCustomer(session, customerId, period.from);
    const windows = await this.calendar.over(session, { clusterId, customerId, arbiterId }, period);
    const rules = await this.settings.inForce(session, customerId);
    const rule = rules.find(({ name }) => name === 'past_outage') ?? alertRule('past_outage');
    const around = await this.events.since(session, clusterId, period.from);
    const cursor = await this.cursors.find(session, clusterId);
    const toldUntil = cursor ? completeUntil(cursor) : Infinity;
    const isGuessed = ({ to }: Period): boolean => to >= toldUntil;
    const counts = (event: PastEvent): boolean =>
      event.to - event.from >= (event.node === null ? rule.afterSeconds * SECOND_MS : SHORTEST_BOOT_MS) &&
      !hasUnseenEnd(event, around, toldUntil);
    const stops = around.filter(({ kind }) => kind === 'no_quorum').map((stop) => ({ ...stop, ...spanOf(stop) }));
    const news = unreported(past, clusterId, related, stops).filter(
      (one) => counts(one) && !isInMaintenance(one, windows),
    );
    // A node that is still away or without quorum may add to the same outage.
    const unsettled = around.filter(({ kind, to }) => kind === 'unchecked' || (kind !== 'no_vote' && to === null));
    const restoredAt = (await this.digest.restoredAt(session, now)) ?? -Infinity;
    const bounded = news.map((event) => (isGuessed(event) ? { ...event, fromLatest: event.to } : event));
    for (const events of groupOverlapping(bounded)) {
      const isOld = periodOf(events).to <= restoredAt;
      const during = related.filter((incident) => coincides(incident, periodOf(events)));
      const dark = during.find(({ key, state }) => key === KEYS.site(customerId) && state === 'open');
      // That incident may be about another site of the customer.
      const members = dark?.notified ? await this.members.affected(session, dark, null, now) : [];
      const known = members.some((one) => one.clusterId === clusterId) ? dark : undefined;
      const carrier = known?.clearedAt && !isOld ? known : null;
      const isSettling = known !== undefined || unsettled.some((one) => overlap(spanOf(one), periodOf(events)));
      const learnedAt = Math.min(
        ...learned.filter(({ id }) => events.some((one) => one.id === id)).map((one) => one.learnedAt),
      );
      const waitMs = isGuessed(periodOf(events)) ? LONGEST_WAIT_MS : isSettling ? SETTLING_MS : 0;
      if (!carrier && !hasElapsed(instant(learnedAt), waitMs, now)) continue;
      const isSilent = events.every((event) => isSilenced(event, rules, cluster.nodes.length));
      const outage = { clusterId, clusterName, events };
      return { outage, customerId, arbiterId, rule, isSilent, isOld, carrier, during };
    }
    return null;
  }
}
