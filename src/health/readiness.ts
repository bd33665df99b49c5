import { Inject, Injectable } from '@nestjs/common';
import { error, type Finding } from '../kernel/finding.ts';
import { withinMs } from '../platform/clock/within.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { isDatabaseFull } from '../platform/database/database-space.ts';
import { troubleOf } from '../platform/database/trouble.ts';
import { WorkQueue } from '../platform/queue/queue.ts';
import { FindSilence } from '../delivery/silence/find-silence.ts';
import { Clock, plus, type Period } from '../kernel/time.ts';
import { PATIENCE_MS } from '../platform/clock/evidence.ts';
import { Loops } from '../platform/clock/loops.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import type { Worker } from './worker.entity.ts';
import { WorkersStore } from './workers.store.ts';

const TIMEOUT_MS = 3_000;

/** Whether Umpire works, so that an alarm would get from a reading to a receiver. `/readyz` and the heartbeat both give this answer. */
@Injectable()
export class Readiness {
  readonly names: readonly string[] = ['database', 'queue', 'alarms'];
  /** Only a process that shares its database needs one. */
  private readonly id: string;
  /** A worker may start a little after this process. */
  private readonly startedAt: number;

  constructor(
    private readonly database: Database,
    private readonly queue: WorkQueue,
    private readonly store: WorkersStore,
    private readonly silence: FindSilence,
    private readonly loops: Loops,
    private readonly clock: Clock,
    @Inject(CONFIG) private readonly config: Config,
  ) {
    this.id = database.isShared ? randomUUIDv7() : '';
    this.startedAt = loops.elapsedMs();
    loops.add('share-stages', () => database.write((tx) => store.put(tx, this.self(), this.lately())));
  }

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
    return this.ofAlarms();
  }

  private databaseFailure(thrown: unknown): Finding {
    const trouble = this.database.isLocked ? 'locked' : troubleOf(thrown);
    return error('unusable', 'database', trouble ? { trouble } : {});
  }

  private async ofQueue(): Promise<Finding[]> {
    return (await this.queue.ping()).ok ? [] : [error('unusable', 'queue')];
  }

  /** Looks at all processes that share the database. The findings name no receiver, because anybody may read them. */
  private async ofAlarms(): Promise<Finding[]> {
    const workers = await this.workers();
    const stages = new Set(workers.flatMap(({ brokenStages }) => brokenStages));
    return [
      ...(this.lacksWorker(workers) ? [error('no_worker', 'alarms')] : []),
      ...[...stages].map((stage) => error('alarm_stage_broken', 'alarms', { stage })),
      ...(await this.failuresOfReceivers(workers.some(({ sendsHeartbeat }) => sendsHeartbeat))),
    ];
  }

  /** Without a heartbeat and without receivers, the alarms are left to a monitoring system that asks Umpire. */
  private async failuresOfReceivers(hasHeartbeat: boolean): Promise<Finding[]> {
    const session = this.database.read;
    if ((await this.silence.refusingReceivers(session)).length > 0) return [error('receivers_refuse', 'receivers')];
    return hasHeartbeat && (await this.silence.lacksReceiver(session)) ? [error('no_receiver', 'receivers')] : [];
  }

  private lacksWorker(workers: readonly Worker[]): boolean {
    return workers.length === 0 && this.loops.elapsedMs() - this.startedAt > PATIENCE_MS;
  }

  private async workers(): Promise<Worker[]> {
    const others = this.database.isShared ? await this.store.others(this.database.read, this.id, this.lately()) : [];
    return this.config.role === 'api' ? others : [this.self(), ...others];
  }

  private self(): Worker {
    const sendsHeartbeat = this.config.heartbeat !== null;
    return { id: this.id, brokenStages: this.loops.brokenStages(), sendsHeartbeat, seenAt: this.clock.now() };
  }

  /** Reaches into the future, because the clock of another machine may be ahead. */
  private lately(): Period {
    const now = this.clock.now();
    return { from: plus(now, -PATIENCE_MS), to: plus(now, PATIENCE_MS) };
  }
}
