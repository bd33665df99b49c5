import { plus, type Instant } from '../../../src/kernel/time.ts';
import { SystemClock } from '../../../src/platform/clock/clock.ts';
import { TestClock, type TestApp } from '../app.ts';
import { eventually } from '../changes/jobs-app.ts';

/** The clock of a service: the true time, which the hosts have, plus an error. */
export class WrongClock extends TestClock {
  aheadMs = 0;
  readonly truth = new TestClock();
  readonly #system = new SystemClock(
    () => this.now(),
    () => this.truth.now(),
  );

  override now(): Instant {
    return plus(this.truth.now(), this.aheadMs);
  }

  override advance(durationMs: number): void {
    this.truth.advance(durationMs);
  }

  isSteady(): boolean {
    return this.#system.isSteady();
  }
}

export const corrected = (app: TestApp): Promise<string> =>
  eventually(
    () => Promise.resolve(app.logged()),
    (log) => log.includes('planned work was moved back'),
  );
