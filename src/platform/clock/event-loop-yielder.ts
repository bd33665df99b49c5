import { setImmediate as nextTurn } from 'node:timers/promises';

/** Long computations pause after this time, because they run in the same thread that answers requests. */
const MAX_MS = 4;

/** Yields to the event loop during long computations. */
export class EventLoopYielder {
  private since = performance.now();

  /** Await this before each piece of work. */
  async yieldIfDue(): Promise<void> {
    if (performance.now() - this.since < MAX_MS) return;
    await nextTurn();
    this.since = performance.now();
  }
}
