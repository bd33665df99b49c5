import { Injectable } from '@nestjs/common';
import { In, IsNull, MoreThan, Raw } from 'typeorm';
import { withoutOutput, type CommandEvidence } from '../../rules/jobs/evidence.ts';
import type { Session, Transaction } from '../../../platform/database/database.ts';
import { entityRows, insertRows, rowsWhere, rowWhere, updateRow } from '../../../platform/database/rows.ts';
import type { Page, PageRequest, Filter } from '../../../platform/database/page.ts';
import { ownedBy, type Scope } from '../../../kernel/scope.ts';
import { JobArchivesStore } from '../archive/job-archives.store.ts';
import { Job, JobEvent, JobStep, TranscriptEntry } from './job.entity.ts';
import { listPage, type List } from '../../../platform/database/list.ts';
import type { ListFilter } from '../../../kernel/list-filter.ts';

export interface JobFilter extends ListFilter, Filter<Job, 'arbiterId' | 'kind'> {
  readonly scheduledTests?: 'show' | 'hide' | undefined;
}

/** Earlier releases ran a proof as a job, for each qnetd and night. */
const JOBS: List<Job> = { table: Job, begin: 'createdAt', end: 'endedAt', common: ['done', 'prove-arbiter'] };

/** Jobs with their steps, events and transcripts. A job about an arbiter belongs to no customer, so customers' tokens do not see it. */
@Injectable()
export class JobsStore {
  constructor(private readonly archives: JobArchivesStore) {}

  find(session: Session, scope: Scope, id: string): Promise<Job | null> {
    return rowWhere(session, Job, { id, ...ownedBy(scope) });
  }

  /** What these jobs are about, without their large plans. */
  subjectsOf(
    session: Session,
    scope: Scope,
    ids: readonly string[],
  ): Promise<Pick<Job, 'id' | 'clusterId' | 'arbiterId'>[]> {
    return session.manager.find(Job, {
      select: { id: true, clusterId: true, arbiterId: true },
      where: { id: In(ids), ...ownedBy(scope) },
    });
  }

  page(session: Session, scope: Scope, filter: JobFilter, request: PageRequest): Promise<Page<Job>> {
    const { arbiterId, kind, scheduledTests } = filter;
    const other = scheduledTests === 'hide' ? { isScheduledTest: Raw((is) => `NOT (${is} AND state = 'done')`) } : {};
    return listPage(session, JOBS, scope, filter, request, { broad: { kind, arbiterId }, other });
  }

  stepsOf(session: Session, jobId: string): Promise<JobStep[]> {
    return session.manager.find(JobStep, { where: { jobId }, order: { position: 'ASC' } });
  }

  /** The steps with these names in all jobs of a cluster. */
  async stepsOfCluster(session: Session, clusterId: string, names: readonly string[]): Promise<JobStep[]> {
    const jobId = Raw((column) => `${column} IN (SELECT id FROM jobs WHERE cluster_id = :clusterId)`, { clusterId });
    return session.manager.find(JobStep, { where: { jobId, name: In([...names]) }, order: { position: 'ASC' } });
  }

  async cancelledIdsOf(session: Session, clusterId: string): Promise<string[]> {
    const where = { clusterId, state: 'cancelled' as const };
    return (await session.manager.find(Job, { select: { id: true }, where, order: { id: 'ASC' } })).map(({ id }) => id);
  }

  /** The job of these kinds that was done last on a cluster or, without one, on a qnetd. */
  lastDone(
    session: Session,
    kinds: readonly string[],
    { clusterId, arbiterId, instanceId }: { clusterId: string | null; arbiterId: string; instanceId: string },
  ): Promise<Job | null> {
    const target = clusterId === null ? { clusterId: IsNull(), arbiterId, instanceId } : { clusterId };
    return session.manager.findOne(Job, {
      where: { ...target, kind: In(kinds), state: 'done' },
      order: { endedAt: 'DESC', id: 'DESC' },
    });
  }

  /** The oldest jobs that have not ended. */
  unfinished(session: Session, limit: number): Promise<Job[]> {
    return session.manager.find(Job, {
      where: { state: In(['queued', 'running']) },
      order: { id: 'ASC' },
      take: limit,
    });
  }

  /** The jobs that have not ended or are frozen, oldest first. */
  open(session: Session): Promise<Job[]> {
    return session.manager.find(Job, { where: { state: In(['queued', 'running', 'frozen']) }, order: { id: 'ASC' } });
  }

  /** The jobs that hold a cluster. A frozen job holds its cluster as well. */
  holdingClusters(session: Session): Promise<Job[]> {
    return entityRows(session, Job, 'WHERE id IN (SELECT job_id FROM clusters WHERE job_id IS NOT NULL)', []);
  }

  async insert(tx: Transaction, job: Job, steps: readonly JobStep[]): Promise<void> {
    await insertRows(tx, Job, job);
    await insertRows(tx, JobStep, ...steps);
  }

  /** @throws Error if the job was changed since it was read, so that a runner does not overwrite a cancellation */
  async updateJob(
    tx: Transaction,
    { id, state, direction, finding, cancelRequested, startedAt, endedAt, version }: Job,
  ): Promise<void> {
    const changes = { state, direction, finding, cancelRequested, startedAt, endedAt, version };
    const changed = await tx.manager.update(Job, { id, version: version - 1 }, changes);
    if (changed.affected !== 1) throw new Error(`job ${id} was changed in the meantime`);
  }

  async countAutomaticRetry(tx: Transaction, { id, automaticRetries }: Job): Promise<void> {
    await tx.manager.update(Job, { id }, { automaticRetries: (automaticRetries ?? 0) + 1 });
  }

  async requestCancel(tx: Transaction, id: string): Promise<void> {
    await tx.manager.update(Job, { id, state: 'running' }, { cancelRequested: true });
  }

  async updateStep(
    tx: Transaction,
    { jobId, position, state, attempts, output, finding, startedAt, endedAt }: JobStep,
  ): Promise<void> {
    await updateRow(tx, JobStep, { jobId, position }, { state, attempts, output, finding, startedAt, endedAt });
  }

  async appendEvent(tx: Transaction, event: Omit<JobEvent, 'sequence'>): Promise<void> {
    const [last] = await rowsWhere(tx, JobEvent, { jobId: event.jobId }, 'ORDER BY sequence DESC LIMIT 1');
    await insertRows(tx, JobEvent, { ...event, sequence: (last?.sequence ?? 0) + 1 });
  }

  /** The archive is read second, here and below, because a job may be archived between the two reads. */
  async eventsAfter(session: Session, jobId: string, sequence: number, limit: number): Promise<JobEvent[]> {
    const events = await session.manager.find(JobEvent, {
      where: { jobId, sequence: MoreThan(sequence) },
      order: { sequence: 'ASC' },
      take: limit,
    });
    if (events.length > 0) return events;
    return (await this.archives.eventsOf(session, jobId)).filter((event) => event.sequence > sequence).slice(0, limit);
  }

  async insertTranscript(tx: Transaction, ...entries: readonly TranscriptEntry[]): Promise<void> {
    await insertRows(tx, TranscriptEntry, ...entries);
  }

  /** The commands of a job without their output, in the order in which they were recorded. */
  async evidenceOf(session: Session, jobId: string): Promise<CommandEvidence[]> {
    const commands = await session.manager.find(TranscriptEntry, {
      select: {
        id: true,
        host: true,
        step: true,
        command: true,
        exitCode: true,
        failure: true,
        startedAt: true,
        durationMs: true,
        scriptSha256: true,
        stdoutSha256: true,
        stderrSha256: true,
        login: {},
      },
      where: { jobId },
      order: { id: 'ASC' },
    });
    return commands.length > 0 ? commands : (await this.archives.transcriptOf(session, jobId)).map(withoutOutput);
  }

  async transcriptOf(session: Session, jobId: string, after: string | null, limit: number): Promise<TranscriptEntry[]> {
    const entries = await session.manager.find(TranscriptEntry, {
      where: { jobId, ...(after === null ? {} : { id: MoreThan(after) }) },
      order: { id: 'ASC' },
      take: limit,
    });
    if (entries.length > 0) return entries;
    return (await this.archives.transcriptOf(session, jobId)).filter(({ id }) => id > (after ?? '')).slice(0, limit);
  }
}
