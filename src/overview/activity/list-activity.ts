import { Injectable } from '@nestjs/common';
import type { AuditEventRow } from '../../audit/audit-event.entity.ts';
import { presentAuditEvent } from '../../audit/audit.schema.ts';
import { AuditStore, type AuditFilter } from '../../audit/audit.store.ts';
import { JobsStore } from '../../changes/jobs.store.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';
import { mapPage, type PageRequest } from '../../platform/database/page.ts';

const idIn = ({ data }: AuditEventRow, field: string): string | null => {
  const id = data[field];
  return typeof id === 'string' ? id : null;
};

/** What people did. The event of a job names only the job, so its cluster and arbiter are looked up. */
@Injectable()
export class ListActivity {
  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly jobs: JobsStore,
  ) {}

  async page(scope: Scope, filter: AuditFilter, request: PageRequest) {
    const session = this.database.read;
    const page = await this.audit.page(session, scope, { ...filter, onlyPeople: true }, request);
    const jobIds = page.items.flatMap((event) => idIn(event, 'jobId') ?? []);
    const jobs = await this.jobs.subjectsOf(session, scope, jobIds);
    return mapPage(page, (event) => {
      const jobId = idIn(event, 'jobId');
      const job = jobs.find(({ id }) => id === jobId);
      return {
        ...presentAuditEvent(event),
        jobId,
        clusterId: job?.clusterId ?? idIn(event, 'clusterId'),
        arbiterId: job?.arbiterId ?? idIn(event, 'arbiterId'),
      };
    });
  }
}
