import { Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import type { Scope } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import { NamesStore } from '../../names/names.store.ts';
import { Database } from '../../platform/database/database.ts';
import { GaugeFamily, labelText } from '../../platform/metrics/exposition.ts';
import { Metrics } from '../../platform/metrics/metrics.ts';
import { OpenIncidents } from './open-incidents.ts';

/** Exports the open incidents. */
@Injectable()
export class IncidentMetrics implements OnModuleInit {
  private readonly log = new Logger('fleet');

  constructor(
    private readonly database: Database,
    private readonly incidents: OpenIncidents,
    private readonly names: NamesStore,
    private readonly metrics: Metrics,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.metrics.addFleetSource((scope) => this.read(scope));
  }

  /** If the database does not answer, only these figures are missing. */
  private async read(scope: Scope): Promise<readonly Buffer[]> {
    const open = new GaugeFamily(
      'umpire_incidents_open',
      'Open incidents by cause. The label state is waiting (nobody was told yet), reported, muted or cleared.',
    );
    try {
      const series = Map.groupBy(await this.labelsOfEach(scope), (labels) => labels);
      for (const [labels, incidents] of series) open.set(labels, incidents.length);
    } catch (thrown) {
      this.log.warn(thrown);
    }
    return open.parts();
  }

  private async labelsOfEach(scope: Scope): Promise<string[]> {
    const session = this.database.read;
    const incidents = await this.incidents.all(session, scope, this.clock.now());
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
