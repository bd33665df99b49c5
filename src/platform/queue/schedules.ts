import { succeed, type Result } from '../../kernel/finding.ts';
import { SystemClock } from '../clock/clock.ts';
import { ask, type BullQueue } from './bull.ts';
import { phaseOf } from './queue.ts';

/** How often to check that the store still has the schedules: FLUSHALL, for example, forgets them. */
const CHECK_MS = 30_000;

interface Schedule {
  readonly everyMs: number;
  /** Whether the store was asked for it, has it, or did not take it. */
  state: 'asked' | 'set' | 'refused';
}

type Wanted = Map<string, Schedule>;

/** The schedules that this process asked for. It sets those again that the store has lost. */
export class Schedules {
  readonly #wanted = new Map<BullQueue, Wanted>();
  /** The one by which BullMQ dates its beats. */
  readonly #clock = new SystemClock();
  readonly #checkMs: number;
  readonly #emptyStore: () => Promise<boolean>;
  #timer: NodeJS.Timeout | null = null;
  #isChecking = false;

  /** @param emptyStore called when the store has times from a clock that was ahead; returns whether it succeeded */
  constructor(emptyStore: () => Promise<boolean>, checkMs = CHECK_MS) {
    this.#emptyStore = emptyStore;
    this.#checkMs = checkMs;
  }

  /** Sets a schedule unless it is set already. If that fails, the next check tries again. */
  async set(queue: BullQueue, id: string, everyMs: number): Promise<Result<void>> {
    const wanted = this.#wantedOf(queue);
    const known = wanted.get(id);
    if (known?.state === 'set' && known.everyMs === everyMs) return succeed(undefined);
    const schedule: Schedule = { everyMs, state: 'asked' };
    wanted.set(id, schedule);
    this.#timer ??= setInterval(() => void this.#check(), this.#checkMs);
    return this.#ask(queue, id, schedule);
  }

  /** Ends a schedule. */
  remove(queue: BullQueue, id: string): Promise<Result<void>> {
    this.#wantedOf(queue).delete(id);
    return ask('cancel', queue, async () => void (await queue.removeJobScheduler(id)));
  }

  stop(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
    this.#timer = null;
  }

  #wantedOf(queue: BullQueue): Wanted {
    return this.#wanted.getOrInsertComputed(queue, () => new Map<string, Schedule>());
  }

  /** The queues' `error` events report a store that is down, so a failure is not reported here. */
  async #check(): Promise<void> {
    if (this.#isChecking) return;
    this.#isChecking = true;
    if ((await this.#checkEach()) === 'ahead' && (await this.#emptyStore())) await this.#checkEach();
    this.#isChecking = false;
  }

  async #checkEach(): Promise<'done' | 'down' | 'ahead'> {
    for (const [queue, wanted] of this.#wanted) {
      const settled = [...wanted].filter(([, { state }]) => state !== 'asked');
      const next = await ask('every', queue, () => nextBeats(queue));
      if (!next.ok) return 'down';
      if (settled.some(([id, { everyMs }]) => this.#isAhead(next.value.get(id) ?? 0, everyMs))) return 'ahead';
      if (!(await this.#setAgain(queue, settled, next.value))) return 'down';
    }
    return 'done';
  }

  /** A first beat may be nearly two periods away: the rest of the current one, and the schedule's phase. */
  #isAhead(nextBeat: number, everyMs: number): boolean {
    return nextBeat > this.#clock.now() + 2 * everyMs + this.#checkMs;
  }

  /**
   * Sets those again that the store lacks, or whose next beat is long overdue: a worker that took a beat but could not make the next
   * one (worker.ts, `nextJobFromJobData`) leaves a schedule that never beats again.
   * @returns false at the first failure: the store is down for all of them
   */
  async #setAgain(
    queue: BullQueue,
    schedules: readonly (readonly [string, Schedule])[],
    next: ReadonlyMap<string, number>,
  ): Promise<boolean> {
    const overdueMs = this.#clock.now() - this.#checkMs;
    for (const [id, schedule] of schedules) {
      const isWanted = this.#wantedOf(queue).get(id) === schedule;
      if (!isWanted || (next.get(id) ?? 0) > overdueMs - schedule.everyMs) continue;
      const answer = await this.#ask(queue, id, schedule);
      if (!answer.ok) return false;
    }
    return true;
  }

  async #ask(queue: BullQueue, id: string, schedule: Schedule): Promise<Result<void>> {
    schedule.state = 'asked';
    const answer = await ask('every', queue, () => upsert(queue, id, schedule.everyMs));
    schedule.state = answer.ok ? 'set' : 'refused';
    return answer;
  }
}

/** When each schedule of a queue beats next. */
const nextBeats = async (queue: BullQueue): Promise<ReadonlyMap<string, number>> => {
  const flat = await queue.getBackend().getJobSchedulersRange(0, -1, true);
  return new Map(flat.flatMap((id, index) => (index % 2 === 0 ? [[id, Number(flat[index + 1])]] : [])));
};

const upsert = async (queue: BullQueue, id: string, everyMs: number): Promise<void> => {
  const opts = { attempts: 1, removeOnComplete: true, removeOnFail: true };
  const template = { name: queue.name, data: { id, beat: true, dueAt: 0 }, opts };
  await queue.upsertJobScheduler(id, { every: everyMs, offset: phaseOf(id, everyMs) }, template);
};
