import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PruneHistory } from '../../../votes/store/prune-history.ts';
import { JobArchivesStore } from './job-archives.store.ts';

const ARCHIVE_AFTER_DAYS = 30;

/** Compresses the records of old jobs, which would otherwise be more than half of the database. */
@Injectable()
export class ArchiveJobs implements OnModuleInit {
  constructor(
    private readonly archives: JobArchivesStore,
    private readonly history: PruneHistory,
  ) {}

  onModuleInit(): void {
    this.history.register(ARCHIVE_AFTER_DAYS, (tx, before, limit) => this.archives.archiveEnded(tx, before, limit));
  }
}
