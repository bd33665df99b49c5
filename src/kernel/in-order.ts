/** The most items that a finding lists; the rest are only counted. A forged reading may contain thousands. */
export const MAX_NAMED = 20;

/** `1, 2, 3`, or for many ids the lowest ones and the number of the others. */
export const inOrder = (ids: readonly number[]): string => {
  const named = ids.toSorted((a, b) => a - b).slice(0, MAX_NAMED);
  return named.join(', ') + (ids.length > MAX_NAMED ? ` and ${ids.length - MAX_NAMED} more` : '');
};
