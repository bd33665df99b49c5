import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { Clock } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { JobBell } from './records/job-stream.ts';
import { JobsStore } from './records/jobs.store.ts';
import { Leases } from './hosts/leases.ts';

/** The services that most classes around running jobs need. */
@Injectable()
export class JobTools {
  constructor(
    readonly database: Database,
    readonly jobs: JobsStore,
    readonly leases: Leases,
    readonly audit: AuditStore,
    readonly bell: JobBell,
    readonly clock: Clock,
  ) {}
}
