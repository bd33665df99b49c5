import { Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import { RENEWAL_REASONS } from './rules/reasons.ts';
import { Database } from '../platform/database/database.ts';
import type { Scope } from '../kernel/scope.ts';
import { GaugeFamily, labelText } from '../platform/metrics/exposition.ts';
import { Metrics } from '../platform/metrics/metrics.ts';
import { RenewalsStore } from './renewals.store.ts';

/** Exports how many certificates have to be replaced, by reason. */
@Injectable()
export class RenewalMetrics implements OnModuleInit {
  private readonly log = new Logger('renewal');

  constructor(
    private readonly database: Database,
    private readonly renewals: RenewalsStore,
    private readonly metrics: Metrics,
  ) {}

  onModuleInit(): void {
    this.metrics.addFleetSource((scope) => this.read(scope));
  }

  /** If the database does not answer, only these figures are missing. */
  private async read(scope: Scope): Promise<readonly Buffer[]> {
    const due = new GaugeFamily('umpire_certificates_due', 'Certificates that have to be replaced, by reason.');
    try {
      const counts = await this.renewals.dueByReason(this.database.read, scope);
      for (const reason of RENEWAL_REASONS) due.set(labelText({ reason }), counts.get(reason) ?? 0);
    } catch (thrown) {
      this.log.warn(thrown);
    }
    return due.parts();
  }
}
