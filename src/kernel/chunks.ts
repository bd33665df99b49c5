/** Splits a list into parts of at most this size, because a statement may have only so many values. */
export const chunksOf = <T>(items: readonly T[], size = 500): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size));
