import { Injectable } from '@nestjs/common';
import type { Instant } from '../../../kernel/time.ts';
import type { Session, Transaction } from '../../../platform/database/database.ts';
import { insertRows, lockIfShared, plainRows } from '../../../platform/database/rows.ts';
import { JobEvent, TranscriptEntry } from '../records/job.entity.ts';
import { HAS_SHARED_OUTPUT } from '../../rules/jobs/shared-output.ts';
import { JobArchive, type Output } from './job-archive.entity.ts';

/** A job keeps its first event until it is archived. A frozen job has an end too, but may go on. */
const NEXT_DUE = `SELECT job_id AS id FROM job_events WHERE sequence = 1 AND at < ? AND EXISTS (
  SELECT 1 FROM jobs WHERE id = job_id AND ended_at < ? AND state IN ('done', 'undone', 'cancelled')) ORDER BY at LIMIT 1`;
const SHARED = `SELECT id FROM transcript_entries WHERE job_id = ? AND ${HAS_SHARED_OUTPUT}`;

const NO_OUTPUT: Output = { stdout: '', stderr: '' };

type IdRow = Readonly<{ id: string }>;

/** Replaces the events and transcript entries of old jobs with one compressed row each, and reads them back. Nothing is lost. */
@Injectable()
export class JobArchivesStore {
  /** Archives jobs that ended before that time, until at least `limit` rows are replaced. @returns the number of those rows */
  async archiveEnded(tx: Transaction, before: Instant, limit: number): Promise<number> {
    let replaced = 0;
    while (replaced < limit) {
      const [due] = await plainRows<IdRow>(tx, NEXT_DUE, [before, before]);
      if (!due) break;
      replaced += await this.archive(tx, due.id);
    }
    return replaced;
  }

  async eventsOf({ manager }: Session, jobId: string): Promise<readonly JobEvent[]> {
    return (
      (await manager.findOne(JobArchive, { select: { jobId: true, events: true }, where: { jobId } }))?.events ?? []
    );
  }

  async transcriptOf({ manager }: Session, jobId: string): Promise<TranscriptEntry[]> {
    const select = { jobId: true, transcript: true, sharedOutputs: true } as const;
    const archive = await manager.findOne(JobArchive, { select, where: { jobId } });
    return archive?.transcript.map((entry) => ({ ...entry, ...archive.sharedOutputs?.[entry.id] })) ?? [];
  }

  /** The rows are locked, so that an erasure changes either them or their archive. */
  private async archive(tx: Transaction, jobId: string): Promise<number> {
    const locked = { where: { jobId }, ...lockIfShared(tx) };
    const events = await tx.manager.find(JobEvent, { ...locked, order: { sequence: 'ASC' } });
    // Another process was faster.
    if (events.length === 0) return 0;
    const entries = await tx.manager.find(TranscriptEntry, { ...locked, order: { id: 'ASC' } });
    const sharedIds = new Set((await plainRows<IdRow>(tx, SHARED, [jobId])).map(({ id }) => id));
    const shared = entries.filter(({ id }) => sharedIds.has(id));
    await insertRows(tx, JobArchive, {
      jobId,
      events,
      transcript: entries.map((entry) => (sharedIds.has(entry.id) ? { ...entry, ...NO_OUTPUT } : entry)),
      sharedOutputs: Object.fromEntries(shared.map(({ id, stdout, stderr }) => [id, { stdout, stderr }])),
    });
    await tx.manager.delete(JobEvent, { jobId });
    await tx.manager.delete(TranscriptEntry, { jobId });
    return events.length + entries.length;
  }
}
