import { setTimeout as sleep } from 'node:timers/promises';

/** Only meant to end tests that hang. */
const PATIENCE_MS = 100_000;

/** Waits until a condition holds. On timeout, throws an error that names it. */
export const eventually = async (what: string, holds: () => boolean | Promise<boolean>): Promise<void> => {
  const deadline = performance.now() + PATIENCE_MS;
  while (!(await holds())) {
    if (performance.now() > deadline) throw new Error(`not within ${PATIENCE_MS} ms: ${what}`);
    await sleep(50);
  }
};
