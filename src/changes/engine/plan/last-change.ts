import { Injectable } from '@nestjs/common';
import { tokenLabel } from '../../../kernel/bearer.ts';
import { error } from '../../../kernel/finding.ts';
import { resultOf } from '../../../kernel/job-result.ts';
import { conflict, type Refusal } from '../../../kernel/refusal.ts';
import type { Scope } from '../../../kernel/scope.ts';
import { NamesStore } from '../../../names/names.store.ts';
import { Database, type Session } from '../../../platform/database/database.ts';
import type { JobTarget } from '../job-kind.ts';
import { JobKinds } from '../job-kinds.ts';
import type { JobKindName, NewJob } from '../records/job-requests.schema.ts';
import type { Job } from '../records/job.entity.ts';
import { JobsStore } from '../records/jobs.store.ts';
import { predates } from './plan-outline.ts';

/** A plan may read the same after another job has done its work, so each plan names the job that it follows (invariant 36). */
@Injectable()
export class LastChange {
  constructor(
    private readonly database: Database,
    private readonly jobs: JobsStore,
    private readonly kinds: JobKinds,
    private readonly names: NamesStore,
  ) {}

  of({ cluster, arbiter, instance }: JobTarget, session: Session = this.database.read): Promise<Job | null> {
    const kinds = this.kinds.all().flatMap(({ name, changes }) => (changes ? name : []));
    const target = { clusterId: cluster?.id ?? null, arbiterId: arbiter.id, instanceId: instance.id };
    return this.jobs.lastDone(session, kinds, target);
  }

  /** Says who did what, if a job has changed the target since the confirmed plan was made. */
  async obstacleTo(
    reader: Scope,
    { confirmed }: NewJob,
    target: JobTarget,
    session: Session = this.database.read,
  ): Promise<Refusal | null> {
    const job = confirmed && (await this.of(target, session));
    if (!job || !predates(confirmed, job.id)) return null;
    const who = await this.requesterOf(job, reader, session);
    const did = resultOf(job.kind as JobKindName, job.options).replace(/^./, (first) => first.toLowerCase());
    return conflict(error('plan_changed', (target.cluster ?? target.arbiter).name, { jobId: job.id, who, did }));
  }

  /** @throws 409 `plan_changed` */
  async requireNoneSince(reader: Scope, asked: NewJob, target: JobTarget, session?: Session): Promise<void> {
    const obstacle = await this.obstacleTo(reader, asked, target, session);
    if (obstacle) throw obstacle;
  }

  private async requesterOf({ askedBy }: Job, reader: Scope, session: Session): Promise<string> {
    if (askedBy?.kind !== 'token') return 'Umpire';
    const tokens = await this.names.of(session, reader, 'token', [askedBy.tokenId]);
    return askedBy.userName ?? askedBy.subject ?? tokenLabel(tokens.get(askedBy.tokenId)) ?? 'somebody';
  }
}
