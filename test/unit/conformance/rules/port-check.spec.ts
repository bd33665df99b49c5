import { describe, expect, it } from 'vitest';
import { portVerdict, type GuardedPort } from '../../../../src/conformance/rules/port-check.ts';
import { DROP, instanceSeen, NODES, port, rules, rulesetOf, source } from './seen.ts';

const SERVICE = '10.77.0.1';

/** The verdict if all other addresses are dropped, over IPv4 and IPv6. */
const admitting = (addresses: readonly unknown[], guard: Partial<GuardedPort> = {}) => {
  const ruleset = rules(
    rulesetOf([
      [port(5403), source('!=', { set: addresses }), DROP],
      [port(5403), source('!=', 'fd00::1', 'ip6'), DROP],
    ]),
  );
  return portVerdict({ ...instanceSeen().guard, others: [SERVICE, 'fd00::1'], elsewhere: [], ruleset, ...guard });
};

describe('a port that admits', () => {
  it('the nodes and this service meets the check', () => {
    expect(admitting([...NODES, SERVICE]).result).toBe('met');
  });

  it('one extra address is reported with that address', () => {
    expect(admitting([...NODES, SERVICE, '203.0.113.7'])).toMatchObject({
      result: 'failed',
      evidence: { admits: ['203.0.113.7 over IPv4'], shutOut: [] },
    });
  });

  it('a whole network is not reported as open to every address', () => {
    const network = { prefix: { addr: '10.77.0.0', len: 16 } };
    expect(admitting([network])).toMatchObject({
      result: 'failed',
      evidence: { admits: ['many addresses over IPv4'] },
    });
  });

  it('only some nodes is reported with the blocked ones', () => {
    expect(admitting([NODES[0], SERVICE])).toMatchObject({
      result: 'failed',
      evidence: { admits: [], shutOut: NODES.slice(1) },
    });
  });
});
