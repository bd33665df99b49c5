import { Inject, Injectable } from '@nestjs/common';
import { presentApproval } from '../access/approvals/approvals.schema.ts';
import { ApprovalsStore } from '../access/approvals/approvals.store.ts';
import { presentAlert } from '../alerts/alerts.schema.ts';
import { AlertsStore } from '../alerts/alerts.store.ts';
import { IncidentsStore } from '../incidents/incidents.store.ts';
import { Incidents } from '../incidents/incidents.ts';
import { presentFreeze } from '../changes/freeze/freeze.schema.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { presentJob } from '../changes/engine/records/jobs.schema.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { presentCustomer } from '../customers/customers.schema.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { presentArbiter } from '../inventory/arbiters/arbiters.schema.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import type { Scope } from '../kernel/scope.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import { ListClusters } from './list-clusters.ts';
import type { Thing } from './rules/concerned.ts';

@Injectable()
export class ReadThings {
  constructor(
    private readonly database: Database,
    private readonly clusters: ListClusters,
    private readonly customers: CustomersStore,
    private readonly arbiters: ArbitersStore,
    private readonly jobs: JobsStore,
    private readonly alerts: AlertsStore,
    private readonly incidentRows: IncidentsStore,
    private readonly incidents: Incidents,
    private readonly approvals: ApprovalsStore,
    private readonly freezes: FreezeStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** A thing as its own route shows it now; null if it does not exist within the scope. */
  async one(scope: Scope, { type, id }: Thing): Promise<object | null> {
    const session = this.database.read;
    switch (type) {
      case 'vote':
      case 'cluster':
        return (await this.clusters.withIds(scope, [id]))[0] ?? null;
      case 'customer': {
        const customer = await this.customers.find(session, scope, id);
        return customer && presentCustomer(scope, customer, []);
      }
      case 'arbiter': {
        const arbiter = await this.arbiters.find(session, scope, id);
        return arbiter && presentArbiter(arbiter, await this.arbiters.instancesOf(session, scope, id));
      }
      case 'job': {
        const job = await this.jobs.find(session, scope, id);
        return job && presentJob(job, await this.jobs.stepsOf(session, id));
      }
      case 'alert': {
        const alert = await this.alerts.find(session, scope, id);
        return alert && presentAlert(scope, alert);
      }
      case 'incident': {
        const incident = await this.incidentRows.find(session, scope, id);
        return incident && this.incidents.present(scope, incident);
      }
      case 'approval': {
        const approval = await this.approvals.find(session, scope, id);
        return approval && presentApproval(scope, approval, this.clock.now());
      }
      case 'freeze':
        return presentFreeze(await this.freezes.find(session), scope);
    }
  }
}
