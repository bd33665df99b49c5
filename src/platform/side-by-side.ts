import pMap, { pMapSkip } from 'p-map';

/**
 * Processes the items with at most `limit` under way. After a failure no item is begun, and the failure is thrown when those under way
 * have ended. `pMap` alone would throw at once, and the caller would give up its lease and its connections while they are in use.
 * @returns the results in the order of the items
 */
export const sideBySide = async <T, R>(
  items: Iterable<T>,
  limit: number,
  run: (item: T) => Promise<R>,
): Promise<R[]> => {
  const failures: unknown[] = [];
  const attempt = async (item: T): Promise<R | typeof pMapSkip> => {
    try {
      if (failures.length === 0) return await run(item);
    } catch (thrown) {
      failures.push(thrown);
    }
    return pMapSkip;
  };
  const results = await pMap(items, attempt, { concurrency: limit });
  if (failures.length > 0) throw failures[0];
  return results;
};
