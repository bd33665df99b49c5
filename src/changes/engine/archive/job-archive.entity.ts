import { compressedJson, id, table, type Row } from '../../../platform/database/table.ts';
import type { JobEvent, TranscriptEntry } from '../records/job.entity.ts';

export type Output = Pick<TranscriptEntry, 'stdout' | 'stderr'>;

/** The events and the transcript of an old job. Compressed together, they take an eighth of the space of their rows. */
export const JobArchive = table('job_archives', {
  jobId: id().primary(),
  events: compressedJson<readonly JobEvent[]>(),
  /** Entries with a shared output have an empty one here. */
  transcript: compressedJson<readonly TranscriptEntry[]>(),
  /** Outputs that may name other customers, by the id of their entry. They are apart, so that an erasure can set them to null. */
  sharedOutputs: compressedJson<Readonly<Record<string, Output>>>().nullable(),
});
export type JobArchive = Row<typeof JobArchive>;
