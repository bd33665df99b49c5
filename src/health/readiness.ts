import { Inject, Injectable } from '@nestjs/common';
import { error, type Finding } from '../kernel/finding.ts';
import { withinMs } from '../platform/clock/within.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { isDatabaseFull } from '../platform/database/database-space.ts';
import { troubleOf } from '../platform/database/trouble.ts';
import { WorkQueue } from '../platform/queue/queue.ts';
import { AlarmPath } from './alarm-path.ts';

const TIMEOUT_MS = 3_000;

/** Whether Umpire works, so that an alarm would arrive. `/readyz` and the heartbeat both give this answer. */
@Injectable()
export class Readiness {
  readonly names: readonly string[] = ['database', 'queue', 'alarms'];

  constructor(
    private readonly database: Database,
    private readonly queue: WorkQueue,
    private readonly alarms: AlarmPath,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /** @returns a finding for everything that does not work */
  async failures(): Promise<readonly Finding[]> {
    const found = await Promise.all([
      withinMs(TIMEOUT_MS, this.ofDatabaseAndAlarms()).catch((thrown: unknown) => [this.databaseFailure(thrown)]),
      withinMs(TIMEOUT_MS, this.ofQueue()).catch(() => [error('unusable', 'queue')]),
    ]);
    return found.flat();
  }

  /** Every stage of an alarm needs the database, so its failure says it all. */
  private async ofDatabaseAndAlarms(): Promise<Finding[]> {
    // A database still answers on a full disk, but cannot store anything.
    if (await isDatabaseFull(this.database, this.config)) return [error('unusable', 'database', { isDiskFull: true })];
    await this.database.ping();
    return this.alarms.failures();
  }

  private databaseFailure(thrown: unknown): Finding {
    const trouble = this.database.isLocked ? 'locked' : troubleOf(thrown);
    return error('unusable', 'database', trouble ? { trouble } : {});
  }

  private async ofQueue(): Promise<Finding[]> {
    return (await this.queue.ping()).ok ? [] : [error('unusable', 'queue')];
  }
}
