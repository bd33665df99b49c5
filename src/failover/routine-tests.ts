import { Injectable, Logger } from '@nestjs/common';
import { ProveWithoutJob } from '../changes/proofs/prove-without-job.ts';
import type { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { Database } from '../platform/database/database.ts';
import { Watchers } from '../votes/store/watchers/watchers.ts';
import { RequestTest } from './request-test.ts';
import type { TestKind } from './rules/test-result.ts';
import { TestResults } from './test-results.ts';

export const seriesKey = (arbiterId: string, kind: TestKind): string => `${kind} ${arbiterId}`;

/** Runs the scheduled tests of an arbiter one after the other. That can take an hour, so nothing else waits for it. */
@Injectable()
export class RoutineTests {
  private readonly log = new Logger('failover');
  private readonly running = new Map<string, Promise<void>>();

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly request: RequestTest,
    private readonly withoutJob: ProveWithoutJob,
    private readonly results: TestResults,
    private readonly watchers: Watchers,
  ) {}

  /** The keys of the series that are running now. */
  keys(): ReadonlySet<string> {
    return new Set(this.running.keys());
  }

  /** Resolves when those have ended. */
  async ended(): Promise<void> {
    await Promise.all(this.running.values());
  }

  start(arbiterId: string, kind: TestKind, due: readonly QnetdInstance[], stop: AbortSignal): void {
    const key = seriesKey(arbiterId, kind);
    const series = this.run(arbiterId, kind, due, stop)
      .catch((thrown: unknown) => this.log.error(thrown))
      .finally(() => this.running.delete(key));
    this.running.set(key, series);
  }

  /** Ends early if a test becomes a job. The rest is still due when that has ended. */
  private async run(
    arbiterId: string,
    kind: TestKind,
    due: readonly QnetdInstance[],
    stop: AbortSignal,
  ): Promise<void> {
    await using series = this.withoutJob.series(arbiterId, kind);
    for (const { id } of due) {
      if (stop.aborted || !this.watchers.owns(arbiterId)) return;
      // Read again, because the tests before this one took time.
      const instance = await this.arbiters.findInstance(this.database.read, id);
      if (instance?.state !== 'prepared' || instance.jobId !== null) continue;
      const end = await this.request.run(kind, instance, async (planned) => {
        const end = await this.withoutJob.run(planned, series, stop);
        if (end === 'passed') await this.results.recordOutcome(planned.job, null);
        return end;
      });
      if (end === 'became-job' || end === 'conflict') return;
    }
  }
}
