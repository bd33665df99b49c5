import { vi } from 'vitest';

/**
 * For a limit on the time that other processes take, whose waiting for a processor cannot be subtracted. A wrong deadline slows
 * every attempt, and a busy machine only some.
 */
export const inSomeAttempt = (attempt: () => Promise<void>): Promise<void> => vi.waitFor(attempt, { timeout: 100_000 });
