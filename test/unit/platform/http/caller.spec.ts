import { describe, expect, it } from 'vitest';
import { EVERYTHING, onlyCustomer, type Scope } from '../../../../src/kernel/scope.ts';
import { ownerFor, type Caller } from '../../../../src/kernel/caller.ts';
import { Refusal } from '../../../../src/kernel/refusal.ts';

const caller = (scope: Scope): Caller => ({
  tokenId: 't',
  scopes: ['admin'],
  scope,
  actor: { kind: 'token', tokenId: 't', requestId: 'r', remoteAddress: '127.0.0.1' },
  newResourceId: null,
  bearer: { id: 't', lineage: [] },
  isStillValid: () => Promise.resolve(true),
});

describe('the owner of a new resource', () => {
  it('the MSP creates resources for a customer or for itself', () => {
    expect(ownerFor(caller(EVERYTHING), 'a')).toBe('a');
    expect(ownerFor(caller(EVERYTHING), undefined)).toBeNull();
  });

  it('a customer owns what it creates, whether or not it names itself', () => {
    expect(ownerFor(caller(onlyCustomer('a')), 'a')).toBe('a');
    expect(ownerFor(caller(onlyCustomer('a')), undefined)).toBe('a');
  });

  it('a customer cannot see another customer', () => {
    expect(() => ownerFor(caller(onlyCustomer('a')), 'b')).toThrow(Refusal);
    expect(() => ownerFor(caller(onlyCustomer('a')), 'b')).toThrow('no such customer');
  });
});
