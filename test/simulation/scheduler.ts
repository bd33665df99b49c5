import type { Chance } from '../faults/chance.ts';

const realImmediate = setImmediate;

/** A timer fires up to this much late, so that loops with the same period meet in every order. */
const JITTER_MS = 8;
/** So many immediates take a millisecond. Otherwise a loop that yields until a deadline would never end. */
const IMMEDIATES_PER_MS = 4;
/** Node runs all promises between two immediates. Queueing many at once saves a system call for each step. */
const STEPS_PER_TURN = 256;

/** Has as much of Node's `Timeout` as the service uses. */
export class Timer {
  readonly run: () => void;
  readonly periodMs: number | null;
  at = 0;
  isOfHosts = false;

  constructor(run: () => void, periodMs: number | null = null) {
    this.run = run;
    this.periodMs = periodMs;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

/** Lets everything run that can, and then jumps to the next timer. */
export class Scheduler {
  elapsedMs = 0;
  readonly #chanceFor: (ms: number) => Chance;
  readonly #chances = new Map<number, Chance>();
  /** The next one is last. */
  readonly #timers: Timer[] = [];
  readonly #immediates: Timer[] = [];
  #immediatesRun = 0;
  #holds = 0;
  #stalledUntil = 0;

  /** @param chanceFor gives each duration a sequence of its own, so that one more mail does not move every later timer */
  constructor(chanceFor: (ms: number) => Chance) {
    this.#chanceFor = chanceFor;
  }

  after(ms: number, run: () => void): Timer {
    return this.#arm(new Timer(run), ms);
  }

  every(ms: number, run: () => void): Timer {
    return this.#arm(new Timer(run, ms), ms);
  }

  soon(run: () => void): Timer {
    const timer = new Timer(run);
    this.#immediates.push(timer);
    return timer;
  }

  cancel(timer: Timer): void {
    for (const queue of [this.#timers, this.#immediates]) {
      const index = queue.lastIndexOf(timer);
      if (index >= 0) queue.splice(index, 1);
    }
  }

  /** Until then only the timers of the hosts fire. */
  stall(ms: number): void {
    this.#stalledUntil = this.elapsedMs + ms;
  }

  async hold<Result>(work: () => Promise<Result>): Promise<Result> {
    this.#holds += 1;
    try {
      return await work();
    } finally {
      this.#holds -= 1;
    }
  }

  /** Lets time pass until the work has ended. */
  async drive<Result>(work: Promise<Result>): Promise<Result> {
    let isOver = false;
    const end = (): void => void (isOver = true);
    work.then(end, end);
    const step = (): void => void (isOver || this.#step());
    while (!isOver) {
      for (let count = 0; count < STEPS_PER_TURN; count += 1) realImmediate(step);
      await new Promise((resolve) => realImmediate(resolve));
    }
    return work;
  }

  #arm(timer: Timer, ms: number): Timer {
    const wholeMs = Math.ceil(ms >= 1 ? ms : 1);
    const chance = this.#chances.get(wholeMs) ?? this.#chanceFor(wholeMs);
    this.#chances.set(wholeMs, chance);
    timer.at = this.elapsedMs + wholeMs + Math.floor(chance() * JITTER_MS);
    return this.#insert(timer);
  }

  #insert(timer: Timer): Timer {
    this.#timers.splice(this.#timers.findLastIndex(({ at }) => at > timer.at) + 1, 0, timer);
    return timer;
  }

  #step(): void {
    const timer = this.#holds === 0 ? this.#timers.at(-1) : undefined;
    if (timer && (this.#immediates.length === 0 || timer.at <= this.elapsedMs)) {
      this.#timers.pop();
      if (!timer.isOfHosts && timer.at < this.#stalledUntil)
        return void this.#insert(Object.assign(timer, { at: this.#stalledUntil }));
      this.elapsedMs = Math.max(this.elapsedMs, timer.at);
      if (timer.periodMs !== null) this.#arm(timer, timer.periodMs);
      timer.run();
    } else if (this.#immediates.length > 0) {
      this.#immediatesRun += 1;
      if (this.#immediatesRun % IMMEDIATES_PER_MS === 0) this.elapsedMs += 1;
      this.#immediates.shift()?.run();
    }
  }
}
