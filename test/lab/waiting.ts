import { setTimeout as pause } from 'node:timers/promises';

/** How long to pause between two questions: a twentieth of the wait so far, from 0.1 to 1 s. Each question costs processor time. */
export const pauseAfter = (waitedMs: number): number => Math.min(Math.max(waitedMs / 20, 100), 1_000);

/**
 * Polls until `look` returns true: every `everyMs`, or by default less and less often.
 * @throws Error that names `what` after `withinMs`
 */
export async function until(
  what: string,
  look: () => boolean | Promise<boolean>,
  { withinMs = 30_000, everyMs }: { withinMs?: number; everyMs?: number } = {},
): Promise<void> {
  const begun = performance.now();
  while (!(await look())) {
    const waitedMs = performance.now() - begun;
    if (waitedMs > withinMs) throw new Error(`waited ${withinMs / 1000} s in vain: ${what}`);
    await pause(everyMs ?? pauseAfter(waitedMs));
  }
}

/** Calls `act` for every item, at most `limit` at a time; the first failure is thrown after the running ones have ended. */
export async function eachOf<Item>(
  items: readonly Item[],
  limit: number,
  act: (item: Item) => Promise<void>,
): Promise<void> {
  const waiting = [...items];
  const failures: unknown[] = [];
  const lane = async (): Promise<void> => {
    for (let item = waiting.shift(); item !== undefined && failures.length === 0; item = waiting.shift()) {
      await act(item).catch((failure: unknown) => failures.push(failure));
    }
  };
  await Promise.all(Array.from({ length: limit }, lane));
  if (failures.length > 0) throw failures[0];
}
