import { setTimeout as pause } from 'node:timers/promises';

/**
 * Like `vi.waitFor`, for attempts that make the service read its hosts. Each pause is half as long as the wait so far, from
 * 0.5 to 5 s.
 */
export const eventually = async <T>(attempt: () => Promise<T>, withinMs = 120_000): Promise<T> => {
  const begun = performance.now();
  for (;;) {
    try {
      return await attempt();
    } catch (failure) {
      const waitedMs = performance.now() - begun;
      if (waitedMs > withinMs) throw failure;
      await pause(Math.min(Math.max(waitedMs / 2, 500), 5_000));
    }
  }
};
