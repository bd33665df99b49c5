import {
  Inject,
  Injectable,
  Logger,
  type BeforeApplicationShutdown,
  type OnApplicationBootstrap,
} from '@nestjs/common';
import { PacesStore } from '../delivery/paces.store.ts';
import { afterAttempts, allowedAttempts } from '../delivery/rules/pace.ts';
import type { Finding } from '../kernel/finding.ts';
import { Clock, SECOND_MS, type Instant } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { withinMs } from '../platform/clock/within.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import type { HeartbeatConfig } from '../platform/config/heartbeat-config.ts';
import { Database } from '../platform/database/database.ts';
import { beat, reportFailure, timeOfWatcher } from '../platform/webhook/heartbeat.ts';
import { Readiness } from './readiness.ts';

/** The frequent loops need two seconds after a start. */
const STARTING_MS = 5 * SECOND_MS;
const TURN_MS = 3 * SECOND_MS;
/** The same limit as for the clocks of hosts. */
const CLOCKS_APART_S = 30;
const PACE_ID = 'heartbeat';
/** The shortest time between two pings, as a share of the usual one. By default 12 s: Healthchecks takes five a minute. */
const SHORTEST_INTERVAL = 0.8;

/** Reporting a failure pages somebody at once, so a database or queue that is slow only once is not reported. */
const mayBeBrief = ({ code, params }: Finding): boolean => code === 'unusable' && !params?.['isDiskFull'];

/** Tells a watcher that an alarm would arrive, or why it would not. */
@Injectable()
export class SendHeartbeat implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly log = new Logger('heartbeat');
  private readonly loop: Repeat;
  private problem: string | null = null;
  private hasTried = false;
  private clockDifferenceMs = 0;

  constructor(
    private readonly database: Database,
    private readonly paces: PacesStore,
    private readonly readiness: Readiness,
    private readonly clock: Clock,
    @Inject(CONFIG) private readonly config: Config,
    private readonly loops: Loops,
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
  get last(): { readonly isGood: boolean; readonly problem: string | null } | null {
    const seconds = Math.round(this.clockDifferenceMs / SECOND_MS);
    const ofClocks = seconds > CLOCKS_APART_S ? `The clocks of Umpire and Alertmanager are ${seconds} s apart.` : null;
    return this.hasTried ? { isGood: this.problem === null, problem: this.problem ?? ofClocks } : null;
  }

  private async attempt(heartbeat: HeartbeatConfig, signal: AbortSignal): Promise<string | null> {
    const isProven = await withinMs(STARTING_MS, this.loops.untilProven()).then(
      () => true,
      () => false,
    );
    const failures = await this.readiness.failures();
    // Without the database the workers cannot take turns, so each sends its own report.
    const hasTurn = await withinMs(TURN_MS, this.takeTurn(heartbeat)).catch(() => true);
    if (failures.length > 0) {
      const reason = failures.map(({ message }) => message).join(' ');
      const isLasting = this.problem === reason || !failures.every(mayBeBrief);
      if (hasTurn && isLasting)
        await reportFailure(heartbeat, `Umpire: ${reason}`, await this.timeAt(heartbeat, signal), signal);
      return reason;
    }
    if (!isProven) return 'Umpire has not shown yet that an alarm would arrive';
    if (!hasTurn) return null;
    const problem = await beat(heartbeat, await this.timeAt(heartbeat, signal), signal);
    // Another worker may be able to reach the watcher.
    if (problem !== null && this.takesTurns(heartbeat))
      await this.database.write((tx) => this.paces.delete(tx, PACE_ID));
    return problem;
  }

  private async timeAt(heartbeat: HeartbeatConfig, signal: AbortSignal): Promise<Instant> {
    const theirs = await timeOfWatcher(heartbeat, signal);
    if (theirs !== null) this.clockDifferenceMs = Math.abs(theirs - this.clock.now());
    return theirs ?? this.clock.now();
  }

  /** Alertmanager has no limit, and only one process can use the embedded database. */
  private takesTurns({ watcher }: HeartbeatConfig): boolean {
    return watcher === 'ping' && this.config.databaseUrl !== null;
  }

  /** @returns false if another worker has just sent a beat */
  private async takeTurn(heartbeat: HeartbeatConfig): Promise<boolean> {
    if (!this.takesTurns(heartbeat)) return true;
    const limit = { rate: { burst: 1, everyMs: Math.round(heartbeat.everyMs * SHORTEST_INTERVAL) } };
    return this.database.write(async (tx) => {
      const pace = await this.paces.lock(tx, PACE_ID);
      const now = this.clock.now();
      if (allowedAttempts(pace, limit, 0, now) === 0) return false;
      await this.paces.update(tx, PACE_ID, afterAttempts(pace, limit, 1, now));
      return true;
    });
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
