import { describe, expect, it } from 'vitest';
import { keysOf, namesInstance, qnetdAt, qnetdFor } from '../../../src/backups/rules/serving-host.ts';

const redirect = { port: 443, sources: ['203.0.113.7'], isEnding: false };
const instance = { customerId: 'acme', port: 5410, redirect };

describe('a qnetd with a redirect, after a restore', () => {
  it('is found at the shared port only for its own customer', () => {
    const keys = keysOf('votes.example', instance);
    const dialled = qnetdAt('votes.example', 443);
    expect(keys).toEqual(['votes.example:5410', qnetdFor('acme', dialled)]);
    expect(keys).not.toContain(qnetdFor('other', dialled));
  });

  it('is named by nodes that dial either port', () => {
    const isNamedBy = (port: number) => namesInstance(new Set([qnetdAt('a', port)]), 'a', instance);
    expect([443, 5410, 5411].map(isNamedBy)).toEqual([true, true, false]);
  });
});
