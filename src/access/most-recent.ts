/** Sets an entry, and drops the least recently set one if the map then has more than `limit`. */
export const setMostRecent = <Value>(map: Map<string, Value>, key: string, value: Value, limit: number): void => {
  // Inserting it again moves it to the end.
  map.delete(key);
  map.set(key, value);
  if (map.size > limit) map.delete(map.keys().next().value ?? '');
};
