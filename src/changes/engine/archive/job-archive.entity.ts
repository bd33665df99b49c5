import { Column, Entity, PrimaryColumn } from 'typeorm';
import { compressedJson, id } from '../../../platform/database/columns.ts';
import type { JobEvent, TranscriptEntry } from '../records/job.entity.ts';

export type Output = Pick<TranscriptEntry, 'stdout' | 'stderr'>;

/** The events and the transcript of an old job. Compressed together, they take an eighth of the space of their rows. */
@Entity('job_archives')
export class JobArchive {
  @PrimaryColumn(id({ name: 'job_id' }))
  jobId!: string;

  @Column(compressedJson())
  events!: readonly JobEvent[];

  /** Entries with a shared output have an empty one here. */
  @Column(compressedJson())
  transcript!: readonly TranscriptEntry[];

  /** Outputs that may name other customers, by the id of their entry. They are apart, so that an erasure can set them to null. */
  @Column(compressedJson({ name: 'shared_outputs', nullable: true }))
  sharedOutputs!: Readonly<Record<string, Output>> | null;
}
