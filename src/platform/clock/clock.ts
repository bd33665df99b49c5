import { HOUR_MS, instant, MINUTE_MS, type Clock, type Instant } from '../../kernel/time.ts';

/** How long the clock must have run without a jump to be steady. A machine may boot with a wrong time, so the start counts as one. */
const STEADY_AFTER_MS = HOUR_MS;
const JUMP_MS = MINUTE_MS;

/** The only place that reads the time of day. Tests pass their own clock. */
export class SystemClock implements Clock {
  readonly #timeOfDay: () => number;
  readonly #elapsed: () => number;
  #offsetMs: number;
  #steadyFrom: number;

  /** @param elapsed milliseconds on a clock that nobody can set */
  constructor(timeOfDay = (): number => Date.now(), elapsed = (): number => performance.now()) {
    this.#timeOfDay = timeOfDay;
    this.#elapsed = elapsed;
    this.#offsetMs = timeOfDay() - elapsed();
    this.#steadyFrom = elapsed() + STEADY_AFTER_MS;
  }

  now(): Instant {
    return instant(this.#timeOfDay());
  }

  isSteady(): boolean {
    const elapsedMs = this.#elapsed();
    const offsetMs = this.#timeOfDay() - elapsedMs;
    if (Math.abs(offsetMs - this.#offsetMs) > JUMP_MS) this.#steadyFrom = elapsedMs + STEADY_AFTER_MS;
    this.#offsetMs = offsetMs;
    return elapsedMs >= this.#steadyFrom;
  }
}

/** Injection token: `@Inject(CLOCK) clock: Clock`. */
export const CLOCK = Symbol('Clock');
