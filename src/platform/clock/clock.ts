import { HOUR_MS, instant, MINUTE_MS, type Clock, type Instant } from '../../kernel/time.ts';

/** How long the clock must have run without a jump to be steady. A machine may boot with a wrong time, so the start counts as one. */
const STEADY_AFTER_MS = HOUR_MS;
const JUMP_MS = MINUTE_MS;

/** The only place that reads the time of day. Tests pass their own clock. */
export class SystemClock implements Clock {
  readonly #timeOfDay: () => number;
  readonly #elapsed: () => number;
  #offsetMs: number;
  /** In elapsed time. The start counts as a jump. */
  #jumpedAt: number;

  /** @param elapsed milliseconds on a clock that nobody can set */
  constructor(timeOfDay = (): number => Date.now(), elapsed = (): number => performance.now()) {
    this.#timeOfDay = timeOfDay;
    this.#elapsed = elapsed;
    this.#offsetMs = timeOfDay() - elapsed();
    this.#jumpedAt = elapsed();
  }

  now(): Instant {
    return instant(this.#timeOfDay());
  }

  isSteady(): boolean {
    return this.msSinceJump() >= STEADY_AFTER_MS;
  }

  steadySince(): Instant {
    return instant(Math.ceil(this.#timeOfDay() - this.msSinceJump()));
  }

  private msSinceJump(): number {
    const elapsedMs = this.#elapsed();
    const offsetMs = this.#timeOfDay() - elapsedMs;
    if (Math.abs(offsetMs - this.#offsetMs) > JUMP_MS) this.#jumpedAt = elapsedMs;
    this.#offsetMs = offsetMs;
    return elapsedMs - this.#jumpedAt;
  }
}
