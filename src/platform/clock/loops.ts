import { setTimeout as wait } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import type { AlarmStage } from '../../kernel/findings/service.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import type { Config } from '../config/config.ts';
import type { WorkContext, WorkOutcome, WorkProcessor, WorkQueue } from '../queue/queue.ts';
import { Evidence } from './evidence.ts';
import { FOLLOW_UPS, OWNED_LOOPS, SCHEDULES, WORKER_LOOPS } from './loop-registry.ts';
import type { FollowUpName, LoopEntry, ScheduleName, TimerEntry, TimerName } from './loop-registry.ts';
import { Repeat, type RepeatedWork } from './repeat.ts';

const TIMERS: Readonly<Record<TimerName, TimerEntry>> = { ...WORKER_LOOPS, ...OWNED_LOOPS };

/** Loops this frequent have had their first round a moment after the start. */
const FREQUENT_MS = 2 * SECOND_MS;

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
