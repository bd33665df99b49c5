import { Inject, Injectable, type OnApplicationBootstrap, type OnModuleInit } from '@nestjs/common';
import { Clock } from '../kernel/time.ts';
import { Loops } from '../platform/clock/loops.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { WorkQueue, type WorkContext, type WorkOutcome } from '../platform/queue/queue.ts';
import { ReportSchedules } from './report-schedules.ts';
import { ReportsStore } from './reports.store.ts';
import { RunReport } from './run-report.ts';

const WORK = 'reports';
/** A report about the whole fleet can take a minute, so those of single customers do not wait behind it. */
const LANES = ['all', 'customers'] as const;
const BATCH = 10;

/**
 * Creates the files of due reports, one at a time in each lane. The queue only triggers the work and the database says what is due, so a lost
 * trigger or a crashed run only causes a delay.
 */
@Injectable()
export class WorkReports implements OnModuleInit, OnApplicationBootstrap {
  constructor(
    private readonly database: Database,
    private readonly reports: ReportsStore,
    private readonly runReport: RunReport,
    private readonly schedules: ReportSchedules,
    private readonly queue: WorkQueue,
    private readonly loops: Loops,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.queue.register({
      name: WORK,
      concurrency: LANES.length,
      process: (lane, context) => this.process(lane, context),
    });
  }

  async onApplicationBootstrap(): Promise<void> {
    if (this.config.role === 'api') return;
    // Only one process can use the embedded database, so every report that is running belongs to a dead one.
    if (this.config.databaseUrl === null) {
      await this.database.write((tx) => this.reports.releaseAll(tx, this.clock.now()));
    }
    for (const lane of LANES) await this.loops.schedule(WORK, this.queue, lane);
    await this.wake();
  }

  /** Starts the work now. If the queue is down, it starts within 15 seconds. */
  async wake(): Promise<void> {
    await Promise.all(LANES.map((lane) => this.queue.wake(WORK, lane)));
  }

  private async process(lane: string, { signal }: WorkContext): Promise<WorkOutcome> {
    await this.schedules.enqueueDue();
    for (;;) {
      const due = await this.reports.due(this.database.read, this.clock.now(), lane === 'all', BATCH);
      if (due.length === 0 || signal.aborted) return 'done';
      let hasProgress = false;
      for (const report of due) {
        if (signal.aborted) break;
        await this.runReport.run(report, signal);
        hasProgress ||= await this.hasEnded(report.id);
      }
      // Reports whose run failed are retried at the next trigger.
      if (!hasProgress) return 'done';
    }
  }

  private async hasEnded(id: string): Promise<boolean> {
    const report = await this.reports.find(this.database.read, EVERYTHING, id);
    return report === null || report.dueAt === null;
  }
}
