import { describe, expect, it } from 'vitest';
import { addressesToRemove, rangesToMove } from '../../../../../src/changes/steps/port/rules/leaving.ts';

const GATEWAY = '198.51.100.4';
const FORMER = { own: ['192.0.2.11'], translated: [GATEWAY] };

describe('the addresses of nodes that leave a port', () => {
  it('are removed from its firewall', () => {
    expect(addressesToRemove(FORMER, { admitted: ['192.0.2.21'], keepsOthers: false })).toEqual([
      '192.0.2.11',
      GATEWAY,
    ]);
  });

  it.each([
    ['another node connects through it', [GATEWAY], false],
    ['it is in a declared range', ['198.51.100.0/24'], false],
    ['another node was never seen connected', [], true],
  ])('except that of their gateway if %s (invariant 34)', (_, admitted, keepsOthers) => {
    expect(addressesToRemove(FORMER, { admitted, keepsOthers })).toEqual(['192.0.2.11']);
  });
});

describe('the declared ranges that are offered for the new port', () => {
  const admit = ['198.51.100.0/24', '203.0.113.7'];

  it('are all those of a customer’s own qnetd', () => {
    expect(rangesToMove({ customerId: 'C', admit }, [GATEWAY])).toEqual(admit);
  });

  it('are only the cluster’s own among those of a shared qnetd', () => {
    expect(rangesToMove({ customerId: null, admit }, [GATEWAY])).toEqual(['198.51.100.0/24']);
  });
});
