/**
 * Processes the items with at most `limit` under way, so that a slow one holds up no other. After a failure none is begun, and it is
 * thrown when those under way have ended.
 * @param run also gets the number of its lane, below `limit`, which no other item has at that time
 * @returns the results in the order of the items
 */
export const sideBySide = async <T, R>(
  items: readonly T[],
  limit: number,
  run: (item: T, lane: number) => Promise<R>,
): Promise<R[]> => {
  const results: R[] = [];
  const failures: unknown[] = [];
  const waiting = items.entries();
  const work = async (lane: number): Promise<void> => {
    for (const [index, item] of waiting) {
      if (failures.length > 0) return;
      results[index] = await run(item, lane);
    }
  };
  await Promise.all(Array.from({ length: limit }, (_, lane) => work(lane).catch((thrown) => failures.push(thrown))));
  if (failures.length > 0) throw failures[0];
  return results;
};
