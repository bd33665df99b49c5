import { expect } from 'vitest';
import { plus, type Instant } from '../../../src/kernel/time.ts';
import { SystemClock } from '../../../src/platform/clock/clock.ts';
import { TestClock, type TestApp } from '../app.ts';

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

export const corrected = async (app: TestApp): Promise<void> => {
  await app.tick('correct-times');
  expect(app.logged()).toContain('planned work was moved back');
};
