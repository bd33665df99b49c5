import { Controller, Get, Query } from '@nestjs/common';
import { z } from 'zod';
import type { Alert } from '../../alerts/alert.entity.ts';
import { AlertsStore } from '../../alerts/alerts.store.ts';
import type { AuditEventRow } from '../../audit/audit-event.entity.ts';
import { auditEventSchema, auditQuery, presentAuditEvent } from '../../audit/audit.schema.ts';
import { AuditStore } from '../../audit/audit.store.ts';
import { JobsStore } from '../../changes/engine/records/jobs.store.ts';
import type { Incident } from '../../incidents/incident.entity.ts';
import { IncidentsStore } from '../../incidents/incidents.store.ts';
import type { Caller } from '../../kernel/caller.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { pageOf, pageRequest, presentPage, resource, uuid } from '../../platform/http/schemas.ts';
import { withoutRepeats } from './rules/without-repeats.ts';

const activityQuery = auditQuery.omit({ jobId: true }).extend({
  by: z.enum(['people', 'all']).default('people').describe('all: also what jobs, campaigns and Umpire did.'),
});

const activityPageSchema = pageOf(
  resource('Activity', {
    ...auditEventSchema.shape,
    clusterId: uuid.nullable().describe('The cluster that the event or its job, alert or incident is about.'),
    arbiterId: uuid.nullable().describe('The arbiter that the event or its job, alert or incident is about.'),
    jobId: uuid.nullable().describe('The job that was requested or told something. `audit.list` has its steps.'),
  }),
);

const idIn = ({ data }: AuditEventRow, field: string): string | null => {
  const id = data[field];
  return typeof id === 'string' ? id : null;
};

const jobIdOf = (event: AuditEventRow): string | null =>
  idIn(event, 'jobId') ?? (event.actor.kind === 'job' ? event.actor.jobId : null);

/** What was done. An event may name only its job, alert or incident, so the cluster and arbiter of those are looked up. */
@Controller('v1/audit/activity')
export class ActivityController {
  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly jobs: JobsStore,
    private readonly alerts: AlertsStore,
    private readonly incidents: IncidentsStore,
  ) {}

  @Get()
  @Operation(
    'audit.activity',
    'List what people did',
    'The audit events of tokens and users, without what jobs, campaigns and Umpire did by themselves. Taking, muting or linking an incident with its alerts is listed once.',
  )
  @Requires('read')
  @Answers(200, 'The events, newest first, each with what it is about.', activityPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: activityQuery }) query: z.output<typeof activityQuery>) {
    const filter = { ...query, onlyPeople: query.by === 'people' };
    const session = this.database.read;
    const page = await this.audit.page(session, scope, filter, pageRequest(query));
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
    return presentPage({ ...page, items: withoutRepeats(items) });
  }

  private async alertOrIncidentOf(scope: Scope, event: AuditEventRow): Promise<Alert | Incident | null> {
    const alertId = idIn(event, 'alertId');
    const incidentId = idIn(event, 'incidentId');
    if (alertId !== null) return this.alerts.find(this.database.read, scope, alertId);
    return incidentId === null ? null : this.incidents.find(this.database.read, scope, incidentId);
  }
}
