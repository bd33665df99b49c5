/** Even without an event, because a state can also change by growing old. */
export const EVERY_MS = 10_000;
export const SHORTEST_PAUSE_MS = 250;

/**
 * How long to wait before a change may cause the next reading. The pause grows while changes keep coming and while the service is slow,
 * so that open pages cannot add to the trouble of a large fleet.
 * @param quietMs the time from the previous reading to the first change after it
 */
export const nextPause = (pauseMs: number, quietMs: number, tookMs: number): number => {
  const forChanges = quietMs <= pauseMs ? 2 * pauseMs : pauseMs / 4;
  return Math.min(EVERY_MS, Math.max(SHORTEST_PAUSE_MS, forChanges, 10 * tookMs));
};
