import { Injectable } from '@nestjs/common';
import type { Alert } from '../../alerts/alert.entity.ts';
import { AlertsStore } from '../../alerts/alerts.store.ts';
import type { Incident } from '../../incidents/incident.entity.ts';
import { IncidentsStore } from '../../incidents/incidents.store.ts';
import type { AuditEventRow } from '../../audit/audit-event.entity.ts';
import { presentAuditEvent } from '../../audit/audit.schema.ts';
import { AuditStore } from '../../audit/audit.store.ts';
import type { AuditFilter } from '../../audit/event-pages.store.ts';
import { JobsStore } from '../../changes/engine/records/jobs.store.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';
import type { PageRequest } from '../../platform/database/page.ts';
import { withoutRepeats } from './rules/without-repeats.ts';

const idIn = ({ data }: AuditEventRow, field: string): string | null => {
  const id = data[field];
  return typeof id === 'string' ? id : null;
};

const jobIdOf = (event: AuditEventRow): string | null =>
  idIn(event, 'jobId') ?? (event.actor.kind === 'job' ? event.actor.jobId : null);

/** What was done. An event may name only its job, alert or incident, so the cluster and arbiter of those are looked up. */
@Injectable()
export class ListActivity {
  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly jobs: JobsStore,
    private readonly alerts: AlertsStore,
    private readonly incidents: IncidentsStore,
  ) {}

  async page(scope: Scope, filter: AuditFilter, request: PageRequest) {
    const session = this.database.read;
    const page = await this.audit.page(session, scope, filter, request);
    const jobIds = page.items.flatMap((event) => jobIdOf(event) ?? []);
    const jobs = await this.jobs.subjectsOf(session, scope, jobIds);
    const items = [];
    for (const event of page.items) {
      const about = jobs.find(({ id }) => id === jobIdOf(event)) ?? (await this.alertOrIncidentOf(scope, event));
      items.push({
        ...presentAuditEvent(scope, event),
        jobId: idIn(event, 'jobId'),
        clusterId: about?.clusterId ?? idIn(event, 'clusterId'),
        arbiterId: about?.arbiterId ?? idIn(event, 'arbiterId'),
      });
    }
    return { ...page, items: withoutRepeats(items) };
  }

  private async alertOrIncidentOf(scope: Scope, event: AuditEventRow): Promise<Alert | Incident | null> {
    const alertId = idIn(event, 'alertId');
    const incidentId = idIn(event, 'incidentId');
    if (alertId !== null) return this.alerts.find(this.database.read, scope, alertId);
    return incidentId === null ? null : this.incidents.find(this.database.read, scope, incidentId);
  }
}
