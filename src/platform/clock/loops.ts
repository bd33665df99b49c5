import { setTimeout as wait } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import type { AlarmStage } from '../../kernel/findings/service.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import type { Config } from '../config/config.ts';
import type { WorkContext, WorkOutcome, WorkProcessor, WorkQueue } from '../queue/queue.ts';
import { Evidence } from './evidence.ts';
import {
  FOLLOW_UPS,
  OWNED_LOOPS,
  SCHEDULES,
  WORKER_LOOPS,
  type FollowUpName,
  type LoopEntry,
  type ScheduleName,
  type TimerEntry,
  type TimerName,
} from './loop-registry.ts';

const TIMERS: Readonly<Record<TimerName, TimerEntry>> = { ...WORKER_LOOPS, ...OWNED_LOOPS };

/** Loops this frequent have had their first round a moment after the start. */
const FREQUENT_MS = 2 * SECOND_MS;

/** A run may also have been long because it waited for the database. */
const LONGEST_PAUSE_MS = 15_000;

export interface RepeatedWork {
  /** null if this process leaves the work to others. */
  readonly everyMs: number | null;
  /** The largest part of the time that the runs may take, between 0 and 1. After a long run, some are left out. */
  readonly maxShare?: number;
  /** Names the work in error logs. */
  readonly what: string;
  readonly log: Logger;
  /** Only if alarms need this work. */
  readonly evidence?: Evidence | undefined;
  /** One run. The signal is aborted when the service stops. */
  readonly run: (signal: AbortSignal) => Promise<void>;
}

/**
 * Does some work every so often, never twice at once, until it is stopped. A run that fails is logged, and the next one starts as usual.
 * Runs that fall due while one is under way are left out.
 */
export class Repeat {
  private readonly stopping = new AbortController();
  private timer: NodeJS.Timeout | null = null;
  private current: Promise<void> | null = null;
  private pausedUntil = 0;
  private isRunComplete = true;

  constructor(private readonly work: RepeatedWork) {}

  get runsHere(): boolean {
    return this.work.everyMs !== null;
  }

  get isFailing(): boolean {
    return this.work.evidence?.isFailing ?? false;
  }

  start(): void {
    const { everyMs } = this.work;
    if (everyMs !== null && !this.stopping.signal.aborted)
      this.timer ??= setInterval(() => void this.runIfDue(), everyMs);
  }

  private async runIfDue(): Promise<void> {
    const begunAt = performance.now();
    if (this.current !== null || begunAt < this.pausedUntil) return;
    await this.now();
    const { maxShare = 1 } = this.work;
    const endedAt = performance.now();
    this.pausedUntil = Math.min(begunAt + (endedAt - begunAt) / maxShare, endedAt + LONGEST_PAUSE_MS);
  }

  /** Runs it now, or waits for the run that is under way. Never rejects. */
  now(): Promise<void> {
    if (this.stopping.signal.aborted) return Promise.resolve();
    this.current ??= this.runOnce().finally(() => (this.current = null));
    return this.current;
  }

  private async runOnce(): Promise<void> {
    this.isRunComplete = true;
    try {
      await this.work.run(this.stopping.signal);
    } catch (thrown) {
      this.logFailure(thrown);
    }
    if (this.isRunComplete) this.work.evidence?.noteSuccess();
  }

  /** A run that leaves out its work says so, or it would hide the failures of the other runs. */
  noteSkipped(): void {
    this.isRunComplete = false;
    this.work.evidence?.noteActivity();
  }

  /** Runs it now, or after the run that is under way, which may have missed what has just changed. Never rejects. */
  async again(): Promise<void> {
    await this.current;
    await this.now();
  }

  /** The same, unless this process leaves the work to others. */
  async wake(): Promise<void> {
    if (this.runsHere) await this.again();
  }

  /** Logs a failure that does not end the run. Once the service is stopping, failures are to be expected. */
  logFailure(thrown: unknown): void {
    if (this.stopping.signal.aborted) return;
    this.isRunComplete = false;
    this.work.evidence?.noteFailure();
    this.work.log.error(thrown instanceof Error ? thrown : new Error(`${this.work.what} failed`));
  }

  /** Starts no further run, and waits for the one that is under way. */
  async stop(): Promise<void> {
    if (this.timer !== null) clearInterval(this.timer);
    this.stopping.abort();
    await this.current;
  }

  /** Processes the items in concurrent batches until the service stops. A failure does not affect the other items. */
  async each<T>(items: readonly T[], sideBySide: number, run: (item: T) => Promise<void>): Promise<void> {
    for (let from = 0; from < items.length && !this.stopping.signal.aborted; from += sideBySide) {
      const outcomes = await Promise.allSettled(items.slice(from, from + sideBySide).map(run));
      for (const outcome of outcomes) if (outcome.status === 'rejected') this.logFailure(outcome.reason);
      this.work.evidence?.noteActivity();
    }
  }
}

/** Runs the loops of the registry on time, and knows which of them work. Feature tests replace it, and advance them by hand. */
export class Loops {
  private readonly added: { readonly name: TimerName; readonly loop: Repeat }[] = [];
  private readonly ofTimers: Evidence[] = [];
  /** By the name of the schedule and the id. */
  private readonly ofSchedules = new Map<string, Evidence>();

  constructor(private readonly config: Config) {}

  add(name: TimerName, run: RepeatedWork['run']): Repeat {
    const entry = TIMERS[name];
    const { log, maxShare = 1 } = entry;
    const everyMs = entry.runsIn(this.config) ? this.periodOf(entry) : null;
    const evidence = this.evidenceFor(entry);
    if (evidence) this.ofTimers.push(evidence);
    const loop = this.create(name, { everyMs, maxShare, what: name, log: new Logger(log), evidence, run });
    this.added.push({ name, loop });
    return loop;
  }

  /** The stages of which a loop fails or hangs in this process. */
  brokenStages(): AlarmStage[] {
    const broken = [...this.ofSchedules.values(), ...this.ofTimers].filter(({ isBroken }) => isBroken);
    return [...new Set(broken.map(({ stage }) => stage))];
  }

  /** Resolves when the frequent loops have worked once. Until then, no broken stage only means that none has had time to break. */
  async untilProven(): Promise<void> {
    const frequent = this.ofTimers.filter(({ everyMs }) => everyMs <= FREQUENT_MS);
    await Promise.all(frequent.map(({ firstSuccess }) => firstSuccess));
  }

  /** On a clock that nobody can set. */
  elapsedMs(): number {
    return performance.now();
  }

  startWorkerLoops(): void {
    for (const { name, loop } of this.added) if (name in WORKER_LOOPS) loop.start();
  }

  /** Waits for the runs that are under way. */
  async stopWorkerLoops(): Promise<void> {
    await Promise.all(this.added.filter(({ name }) => name in WORKER_LOOPS).map(({ loop }) => loop.stop()));
  }

  /** Runs a whole round now. Never rejects. */
  async run(name: TimerName): Promise<void> {
    await Promise.all(this.added.filter((one) => one.name === name).map(({ loop }) => loop.again()));
  }

  /** Sets the processor of a schedule. */
  register(queue: WorkQueue, processor: WorkProcessor & { readonly name: ScheduleName }): void {
    queue.register({ ...processor, process: (id, context) => this.runRound(processor, id, context) });
  }

  /** Has the queue process `id` regularly, until `cancel`. */
  async schedule(name: ScheduleName, queue: WorkQueue, id: string): Promise<void> {
    if (!SCHEDULES[name].runsIn(this.config)) return;
    const evidence = this.ofSchedules.get(`${name} ${id}`) ?? this.evidenceFor(SCHEDULES[name]);
    if (evidence) this.ofSchedules.set(`${name} ${id}`, evidence);
    await this.setSchedule(name, queue, id);
  }

  async cancel(name: ScheduleName, queue: WorkQueue, id: string): Promise<void> {
    this.ofSchedules.delete(`${name} ${id}`);
    await queue.cancel(name, id);
  }

  /** Has the queue process `id` ahead of its schedule, because of something that no user is waiting for. */
  async runEarly(name: ScheduleName, queue: WorkQueue, id: string): Promise<void> {
    await queue.wake(name, id);
  }

  /** The outcome for a processor that decides after each round whether another follows for this id. */
  nextRound(name: ScheduleName, _queue: WorkQueue, _id: string): WorkOutcome {
    return { againInMs: this.periodOf(SCHEDULES[name]) };
  }

  /** Does the work after its delay, unless the signal is aborted first. */
  async followUp(name: FollowUpName, signal: AbortSignal, work: () => Promise<void>): Promise<void> {
    await wait(FOLLOW_UPS[name], undefined, { signal }).catch(() => undefined);
    if (!signal.aborted) await work();
  }

  protected create(_name: TimerName, work: RepeatedWork): Repeat {
    return new Repeat(work);
  }

  protected async setSchedule(name: ScheduleName, queue: WorkQueue, id: string): Promise<void> {
    await queue.every(name, id, this.periodOf(SCHEDULES[name]));
  }

  private async runRound(processor: WorkProcessor, id: string, context: WorkContext): Promise<WorkOutcome> {
    const evidence = this.ofSchedules.get(`${processor.name} ${id}`);
    try {
      const outcome = await processor.process(id, context);
      evidence?.noteSuccess();
      return outcome;
    } catch (thrown) {
      evidence?.noteFailure();
      throw thrown;
    }
  }

  private evidenceFor(entry: LoopEntry): Evidence | undefined {
    if (entry.stage === null || !entry.runsIn(this.config)) return undefined;
    return new Evidence(entry.stage, this.periodOf(entry), () => this.elapsedMs());
  }

  private periodOf({ every }: LoopEntry): number {
    return typeof every === 'number' ? every : every(this.config);
  }
}
