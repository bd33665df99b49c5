import {
  Inject,
  Injectable,
  type BeforeApplicationShutdown,
  type OnApplicationBootstrap,
  type OnModuleInit,
} from '@nestjs/common';
import { WatchCertificates } from '../../../certificates/watch-certificates.ts';
import { ReadHostKeys } from '../../../inventory/hosts/read-host-keys.ts';
import { Loops, type Repeat } from '../../../platform/clock/loops.ts';
import { CONFIG, type Config } from '../../../platform/config/config.ts';
import { WorkQueue } from '../../../platform/queue/queue.ts';
import { PruneHistory } from '../../../votes/store/prune-history.ts';
import { WatchVotes } from '../../../votes/watch/watch-votes.ts';
import { FreezeWatch } from '../../freeze/freeze-watch.ts';
import { JobEnds } from '../records/job-ends.ts';
import { JobTools } from '../job-tools.ts';
import type { Job } from '../records/job.entity.ts';
import { RUN_JOB } from '../waking.ts';
import { JobArchivesStore } from '../archive/job-archives.store.ts';

/** If there are more unfinished jobs, later sweeps wake the rest. */
const MAX_JOBS = 500;
/** The records of old jobs are compressed, because they would otherwise be more than half of the database. */
const ARCHIVE_AFTER_DAYS = 30;

/**
 * Brings the queue back in line with the journal at startup and every minute, so a lost or flushed queue loses no job. Each worker has its
 * own timer, because a schedule in the queue would be lost with it. Concurrent sweeps do no harm: repeated wakes of a job are merged.
 */
@Injectable()
export class SweepJobs implements OnModuleInit, OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly repeat: Repeat;

  constructor(
    private readonly tools: JobTools,
    private readonly queue: WorkQueue,
    private readonly ends: JobEnds,
    private readonly freezes: FreezeWatch,
    private readonly votes: WatchVotes,
    private readonly certificates: WatchCertificates,
    private readonly hostKeys: ReadHostKeys,
    private readonly history: PruneHistory,
    private readonly archives: JobArchivesStore,
    @Inject(CONFIG) private readonly config: Config,
    loops: Loops,
  ) {
    this.repeat = loops.add('sweep-jobs', () => this.sweepAll());
  }

  onModuleInit(): void {
    this.history.register(ARCHIVE_AFTER_DAYS, (tx, before, limit) => this.archives.archiveEnded(tx, before, limit));
    this.ends.listen((job) => void this.afterJob(job).catch((thrown: unknown) => this.repeat.logFailure(thrown)));
    // Jobs that were queued during a freeze continue by themselves.
    this.freezes.listen(() => void this.wakeJobs().catch((thrown: unknown) => this.repeat.logFailure(thrown)));
  }

  async onApplicationBootstrap(): Promise<void> {
    if (!this.repeat.runsHere) return;
    // Only one process can use the embedded database, so any previous lease holder is dead.
    if (this.config.databaseUrl === null) await this.tools.leases.endAll();
    this.repeat.start();
    // Not awaited: hosts may take a while to show their keys, and the service should be available meanwhile.
    void this.repeat.now();
  }

  /** The database is closed after this, so no sweep may still be reading it. */
  beforeApplicationShutdown(): Promise<void> {
    return this.repeat.stop();
  }

  /** In parallel: a host that drops packets takes ten seconds to show no key, and must not delay the rest. */
  private async sweepAll(): Promise<void> {
    const parts = [this.wakeJobs(), this.votes.schedule(), this.hostKeys.run(), this.history.run()];
    await Promise.all(parts.map((part) => part.catch((thrown: unknown) => this.repeat.logFailure(thrown))));
  }

  /** Stops at the first failed wake: the queue is down for all jobs, and each further attempt would run into the same timeout. */
  private async wakeJobs(): Promise<void> {
    const { database, jobs } = this.tools;
    for (const { id } of await jobs.unfinished(database.read, MAX_JOBS)) {
      const woken = await this.queue.wake(RUN_JOB, id);
      if (!woken.ok) return;
    }
  }

  /** A job may have changed what has to be watched, so the votes and certificates are checked after each one. */
  private async afterJob({ clusterId, arbiterId }: Job): Promise<void> {
    await this.certificates.afterJob({ clusterId, arbiterId });
    await this.votes.scheduleEverywhere();
    if (clusterId !== null) await this.votes.soon(clusterId);
  }
}
