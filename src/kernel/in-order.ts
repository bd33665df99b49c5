/** The most items that a finding lists; the rest are only counted. A forged reading may contain thousands. */
export const MAX_NAMED = 20;

/** `a, b, c`, or for many names the first ones and the number of the others. */
export const listOfNames = (names: readonly (string | number)[]): string =>
  names.slice(0, MAX_NAMED).join(', ') + (names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '');

/** `1, 2, 3`, or for many ids the lowest ones and the number of the others. */
export const inOrder = (ids: readonly number[]): string => listOfNames(ids.toSorted((a, b) => a - b));
