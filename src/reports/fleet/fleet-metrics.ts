import { setImmediate as nextTurn } from 'node:timers/promises';
import { Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import { IncidentsStore } from '../../incidents/incidents.store.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Clock, type Instant } from '../../kernel/time.ts';
import { NamesStore } from '../../names/names.store.ts';
import { Database, type Session } from '../../platform/database/database.ts';
import { GaugeFamily, labelText } from '../../platform/metrics/exposition.ts';
import { Metrics } from '../../platform/metrics/metrics.ts';
import { FindExposure } from '../exposure/find-exposure.ts';
import { AnnouncedStore } from './announced.store.ts';
import { FleetSeries } from './fleet-series.ts';
import { FleetStore } from './fleet.store.ts';
import { asMonitored } from './open-incidents.ts';
import { SeriesStore } from './series.store.ts';

/** Other work gets a turn after this many clusters. */
const PAGE = 75;

/** Metrics about all clusters and the open incidents, read from the database at each scrape. */
@Injectable()
export class FleetMetrics implements OnModuleInit {
  private readonly log = new Logger('fleet');

  constructor(
    private readonly database: Database,
    private readonly fleet: FleetStore,
    private readonly series: SeriesStore,
    private readonly announced: AnnouncedStore,
    private readonly exposure: FindExposure,
    private readonly metrics: Metrics,
    private readonly incidents: IncidentsStore,
    private readonly names: NamesStore,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.metrics.addFleetSource((scope) => this.read(scope));
    this.metrics.addFleetSource((scope) => this.readIncidents(scope));
  }

  /** Without the database, only these metrics are missing. */
  private async read(scope: Scope): Promise<readonly Buffer[]> {
    try {
      return await this.readAll(scope);
    } catch (thrown) {
      this.log.warn(thrown);
      const nothing = new FleetSeries(this.clock.now());
      nothing.service({ read: false });
      return nothing.parts();
    }
  }

  private async readAll(scope: Scope): Promise<readonly Buffer[]> {
    const session = this.database.read;
    const now = this.clock.now();
    const result = new FleetSeries(now);
    const windows = await this.announced.openWindows(session, now);
    if (scope.kind === 'all') await this.readArbiters(session, result, windows, now);
    const announced = await this.announced.clusters(session, scope, now);
    for (const jobs of await this.fleet.openJobs(session, scope)) result.jobs(jobs);
    const guests = new Map((await this.exposure.guests(scope)).map((tally) => [tally.clusterId, tally]));
    for (let after = ''; ;) {
      const page = await this.series.clusters(session, scope, after, PAGE);
      await nextTurn();
      for (const cluster of page) {
        const { clusterId, customerId, arbiterId } = cluster;
        const isOpen = [clusterId, customerId, arbiterId].some((id) => windows.has(id));
        result.cluster(cluster, { isOpen, isAnnounced: announced.has(clusterId) }, guests.get(clusterId));
      }
      const last = page.at(-1);
      if (!last || page.length < PAGE) break;
      after = last.clusterId;
    }
    result.service({ frozen: await this.series.isFrozen(session), read: true });
    return result.parts();
  }

  private async readArbiters(
    session: Session,
    result: FleetSeries,
    windows: ReadonlyMap<string | null, unknown>,
    now: Instant,
  ): Promise<void> {
    const instances = await this.fleet.instances(session, now);
    for (const instance of instances) result.instance(instance);
    const announced = await this.announced.instances(session, instances, now);
    for (const qnetd of await this.series.qnetds(session))
      result.qnetd(qnetd, { isOpen: windows.has(qnetd.arbiterId), isAnnounced: announced.has(qnetd.instanceId) });
    for (const arbiter of await this.series.checkedArbiters(session)) result.arbiter(arbiter);
  }

  /** If the database does not answer, only the open incidents are missing. */
  private async readIncidents(scope: Scope): Promise<readonly Buffer[]> {
    const open = new GaugeFamily(
      'umpire_incidents_open',
      'Open incidents by cause. The label state is waiting (nobody was told yet), reported, muted or cleared.',
    );
    try {
      const series = Map.groupBy(await this.labelsOfIncidents(scope), (labels) => labels);
      for (const [labels, incidents] of series) open.set(labels, incidents.length);
    } catch (thrown) {
      this.log.warn(thrown);
    }
    return open.parts();
  }

  private async labelsOfIncidents(scope: Scope): Promise<string[]> {
    const session = this.database.read;
    const now = this.clock.now();
    const incidents = (await this.incidents.allOpen(session, scope)).map((one) => asMonitored(one, scope, now));
    const namesOf = (kind: 'customer' | 'cluster' | 'arbiter') =>
      this.names.of(session, scope, kind, [...new Set(incidents.flatMap((one) => one[`${kind}Id`] ?? []))]);
    const customers = await namesOf('customer');
    const clusters = await namesOf('cluster');
    const arbiters = await namesOf('arbiter');
    return incidents.map(({ customerId, clusterId, arbiterId, diagnosis, severity, standing }) =>
      labelText({
        customer: customers.get(customerId ?? '') ?? '',
        cluster: clusters.get(clusterId ?? '') ?? '',
        arbiter: arbiters.get(arbiterId ?? '') ?? '',
        cluster_id: clusterId ?? '',
        cause: diagnosis.cause,
        severity,
        state: standing,
      }),
    );
  }
}
