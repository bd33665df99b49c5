import {
  Inject,
  Injectable,
  Logger,
  type BeforeApplicationShutdown,
  type OnApplicationBootstrap,
} from '@nestjs/common';
import { SECOND_MS, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Loops } from '../platform/clock/loops.ts';
import type { Repeat } from '../platform/clock/repeat.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import type { HeartbeatConfig } from '../platform/config/heartbeat-config.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { isDatabaseFull } from '../platform/database/database-space.ts';
import { beat, reportFailure } from '../platform/webhook/heartbeat.ts';
import { PacesStore } from './paces.store.ts';
import { afterAttempts, allowedAttempts } from './rules/pace.ts';
import { FindSilence } from './silence/find-silence.ts';
import { WatchAlerts } from '../alerts/watch-alerts.ts';

/** Longer than one batch of evaluations takes, even when every cluster has a problem. */
const STALLED_MS = 30 * SECOND_MS;
const DISK_FULL = 'the disk of the database is full, so no alert can be stored';
const ALL_REFUSE = 'the receivers refuse messages, so nobody would hear of a lost vote; see "umpire notify list"';
const PACE_ID = 'heartbeat';
/** The shortest time between two pings, as a share of the usual one. By default 12 s: Healthchecks takes five a minute. */
const SHORTEST_INTERVAL = 0.8;

/** Tells a watcher that a lost vote would raise an alert. A process that runs but could not raise or deliver one stays silent too. */
@Injectable()
export class SendHeartbeat implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly log = new Logger('heartbeat');
  private readonly loop: Repeat;
  private problem: string | null = null;
  private hasTried = false;

  constructor(
    private readonly database: Database,
    private readonly paces: PacesStore,
    private readonly alerts: WatchAlerts,
    private readonly silence: FindSilence,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(CONFIG) private readonly config: Config,
    loops: Loops,
  ) {
    this.loop = loops.add('send-heartbeat', async (signal) => {
      if (config.heartbeat) this.note(await this.attempt(config.heartbeat, signal), signal);
    });
  }

  onApplicationBootstrap(): void {
    this.loop.start();
    if (this.loop.runsHere) void this.loop.now();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.loop.stop();
  }

  /** How the last beat of this process went; null if it has not tried any. */
  get last(): { readonly problem: string | null } | null {
    return this.hasTried ? { problem: this.problem } : null;
  }

  private async attempt(heartbeat: HeartbeatConfig, signal: AbortSignal): Promise<string | null> {
    if (await isDatabaseFull(this.database, this.config)) {
      await reportFailure(heartbeat, `Umpire: ${DISK_FULL}.`, this.clock.now(), signal);
      return DISK_FULL;
    }
    if (this.alerts.msSinceVotesWereEvaluated > STALLED_MS) return 'the alert rules are not being evaluated';
    const hasTurn = await this.database.write((tx) => this.takeTurn(tx, heartbeat)).catch(() => null);
    if (hasTurn === null) return 'the database cannot be written to';
    if ((await this.silence.refusingReceivers(this.database.read)).length > 0) {
      if (hasTurn) await reportFailure(heartbeat, `Umpire: ${ALL_REFUSE}.`, this.clock.now(), signal);
      return ALL_REFUSE;
    }
    if (!hasTurn) return null;
    const problem = await beat(heartbeat, this.clock.now(), signal);
    // Another worker may be able to reach the watcher.
    if (problem !== null && this.takesTurns(heartbeat))
      await this.database.write((tx) => this.paces.delete(tx, PACE_ID));
    return problem;
  }

  /** Alertmanager has no limit, and only one process can use the embedded database. */
  private takesTurns({ watcher }: HeartbeatConfig): boolean {
    return watcher === 'ping' && this.config.databaseUrl !== null;
  }

  /** @returns false if another worker has just sent a beat */
  private async takeTurn(tx: Transaction, heartbeat: HeartbeatConfig): Promise<boolean> {
    if (!this.takesTurns(heartbeat)) return true;
    const limit = { rate: { burst: 1, everyMs: Math.round(heartbeat.everyMs * SHORTEST_INTERVAL) } };
    const pace = await this.paces.lock(tx, PACE_ID);
    const now = this.clock.now();
    if (allowedAttempts(pace, limit, 0, now) === 0) return false;
    await this.paces.update(tx, PACE_ID, afterAttempts(pace, limit, 1, now));
    return true;
  }

  /** Logs changes only, as there is a beat every few seconds. */
  private note(problem: string | null, { aborted }: AbortSignal): void {
    this.hasTried = true;
    if (problem === this.problem || aborted) return;
    this.problem = problem;
    if (problem === null) this.log.log('the heartbeat is back');
    else this.log.warn(`no heartbeat: ${problem}`);
  }
}
