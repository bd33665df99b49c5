import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  intersection,
  everyAddress,
  contains,
  listed,
  union,
  without,
  type AddressRanges,
} from '../../../src/kernel/address-ranges.ts';

const MOST = 40;
const ranges = fc
  .array(fc.tuple(fc.nat(MOST), fc.nat(6)), { maxLength: 8 })
  .map((all) => union(all.map(([first, more]) => [BigInt(first), BigInt(first + more)])));
const all = Array.from({ length: MOST + 10 }, (_, address) => BigInt(address));
const inside = (some: AddressRanges): bigint[] => all.filter((address) => contains(some, address));

describe('ranges of addresses', () => {
  it('behave like sets of addresses, using as few ranges as possible', async () => {
    await fc.assert(
      fc.property(ranges, ranges, (one, other) => {
        for (const [made, expected] of [
          [union(one, other), all.filter((address) => contains(one, address) || contains(other, address))],
          [without(one, other), inside(one).filter((address) => !contains(other, address))],
          [intersection(one, other), inside(one).filter((address) => contains(other, address))],
        ] as const) {
          expect(inside(made)).toEqual(expected);
          expect(union(made)).toEqual(made);
        }
      }),
    );
  });

  it('are listed individually only if there are few', () => {
    expect(listed(union([[1n, 2n]], [[5n, 5n]]), 3)).toEqual([1n, 2n, 5n]);
    expect(listed([[1n, 4n]], 3)).toBeNull();
    expect(listed(everyAddress(6), 3)).toBeNull();
  });
});
