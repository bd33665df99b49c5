/** Even without an event, because a state can also change by growing old. */
export const EVERY_MS = 10_000;
export const SHORTEST_PAUSE_MS = 250;
export const UNLOGGED_EVERY_MS = 2_000;
/** With the stream's own delay and the reading, a change then appears within 3 s. */
export const BUSY_PAUSE_MS = 1_500;

/**
 * How long to wait before a change may cause the next reading. The pause grows a little while changes keep coming. It grows further
 * only while the service is slow or the token's requests run out, so that open pages cannot add to the trouble of a large fleet.
 * @param quietMs the time from the previous reading to the first change after it
 */
export const nextPause = (pauseMs: number, quietMs: number, tookMs: number, areRequestsScarce: boolean): number => {
  if (areRequestsScarce) return EVERY_MS;
  const forChanges = Math.min(BUSY_PAUSE_MS, quietMs <= pauseMs ? 2 * pauseMs : pauseMs / 4);
  return Math.min(EVERY_MS, Math.max(SHORTEST_PAUSE_MS, forChanges, 5 * tookMs));
};
