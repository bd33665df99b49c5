import { setTimeout as wait } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import type { Config } from '../config/config.ts';
import type { WorkOutcome, WorkQueue } from '../queue/queue.ts';
import { FOLLOW_UPS, OWNED_LOOPS, SCHEDULES, WORKER_LOOPS } from './loop-registry.ts';
import type { FollowUpName, LoopEntry, ScheduleName, TimerEntry, TimerName } from './loop-registry.ts';
import { Repeat, type RepeatedWork } from './repeat.ts';

const TIMERS: Readonly<Record<TimerName, TimerEntry>> = { ...WORKER_LOOPS, ...OWNED_LOOPS };

/** Runs the loops of the registry on time. Feature tests replace it, and advance them by hand. */
export class Loops {
  private readonly added: { readonly name: TimerName; readonly loop: Repeat }[] = [];

  constructor(private readonly config: Config) {}

  add(name: TimerName, run: RepeatedWork['run']): Repeat {
    const entry = TIMERS[name];
    const { log, maxShare = 1 } = entry;
    const everyMs = entry.runsIn(this.config) ? this.periodOf(entry) : null;
    const loop = this.create(name, { everyMs, maxShare, what: name, log: new Logger(log), run });
    this.added.push({ name, loop });
    return loop;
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

  /** Has the queue process `id` regularly, until it is cancelled there. */
  async schedule(name: ScheduleName, queue: WorkQueue, id: string): Promise<void> {
    if (SCHEDULES[name].runsIn(this.config)) await queue.every(name, id, this.periodOf(SCHEDULES[name]));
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

  private periodOf({ every }: LoopEntry): number {
    return typeof every === 'number' ? every : every(this.config);
  }
}
