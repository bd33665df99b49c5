/** Sorted, non-overlapping ranges of addresses of one family. */
export type AddressRanges = readonly (readonly [first: bigint, last: bigint])[];

export const NO_ADDRESS: AddressRanges = [];
export const everyAddress = (family: 4 | 6): AddressRanges => [[0n, (1n << (family === 4 ? 32n : 128n)) - 1n]];

/** The ranges may be unsorted and overlap. */
export const union = (...all: readonly AddressRanges[]): AddressRanges => {
  const joined: [bigint, bigint][] = [];
  for (const [first, last] of all.flat().toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))) {
    const before = joined.at(-1);
    if (!before || first > before[1] + 1n) joined.push([first, last]);
    else if (last > before[1]) before[1] = last;
  }
  return joined;
};

export const without = (ranges: AddressRanges, taken: AddressRanges): AddressRanges => {
  const left: [bigint, bigint][] = [];
  let next = 0;
  for (const [first, last] of ranges) {
    let from = first;
    // A hole that ends after this range may also cut the next one.
    for (let hole = taken[next]; hole && hole[0] <= last; hole = taken[next]) {
      if (hole[0] > from) left.push([from, hole[0] - 1n]);
      if (hole[1] >= from) from = hole[1] + 1n;
      if (hole[1] > last) break;
      next += 1;
    }
    if (from <= last) left.push([from, last]);
  }
  return left;
};

export const intersection = (one: AddressRanges, other: AddressRanges): AddressRanges =>
  without(one, without(one, other));

export const contains = (ranges: AddressRanges, address: bigint): boolean =>
  ranges.some(([first, last]) => first <= address && address <= last);

/** The individual addresses; null if there are more than `most`. */
export const listed = (ranges: AddressRanges, most: number): readonly bigint[] | null => {
  const count = ranges.reduce((sum, [first, last]) => sum + last - first + 1n, 0n);
  if (count > BigInt(most)) return null;
  return ranges.flatMap(([first, last]) =>
    Array.from({ length: Number(last - first) + 1 }, (_, at) => first + BigInt(at)),
  );
};
