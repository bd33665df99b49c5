import { describe, expect, it } from 'vitest';
import { LEASE_MS, leasesToTake } from '../../../../../src/votes/rules/leases.ts';

type Held = readonly [processId: string | null, leftMs?: number];

const taken = (...held: Held[]): number[] => {
  const leases = held.map(([processId, leftMs = LEASE_MS], at) => ({ arbiterId: String(at), processId, leftMs }));
  return leasesToTake(leases, 'me').map(({ arbiterId }) => Number(arbiterId));
};

describe('a process', () => {
  it('takes leases that are missing, expired, or from a clock that was ahead', () => {
    expect(taken([null], ['other', 0], ['other', LEASE_MS + 1], ['other', 1], ['me', -1])).toEqual([0, 1, 2, 4]);
  });

  it('renews its leases together, and only when one is due', () => {
    expect(taken(['me'], ['me', 9_000])).toEqual([]);
    expect(taken(['me'], ['me', 8_000])).toEqual([0, 1]);
  });

  it('takes one lease from a process that has at least two more', () => {
    expect(taken(['other'])).toEqual([]);
    expect(taken(['other'], ['other'], ['me'])).toEqual([]);
    expect(taken(['third'], ['other'], ['other'], ['other'], ['me'])).toEqual([1]);
  });
});
