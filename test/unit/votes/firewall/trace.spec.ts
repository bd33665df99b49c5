import { describe, expect, it } from 'vitest';
import type { PortTest } from '../../../../src/corosync/qnetd/port-test.ts';
import type { ConnectionAttempt } from '../../../../src/corosync/qnetd/port-traffic.ts';
import { evaluateTrace } from '../../../../src/votes/rules/firewall/trace.ts';

const SITE = '198.51.100.9';
const OTHER = '203.0.113.5';
const SCANNER = '192.0.2.66';
const tenFrom = (first: number): number[] => Array.from({ length: 10 }, (_, at) => first + at);
const TEST: PortTest = { result: 'timed-out', sourcePorts: tenFrom(40_000) };

const burst = (address: string, first: number): ConnectionAttempt[] =>
  tenFrom(first).map((sourcePort) => ({ address, sourcePort, firstSecond: 1, lastSecond: 4 }));
const retries = (address: string): ConnectionAttempt[] =>
  [0, 7].map((at) => ({ address, sourcePort: 50_000 + at, firstSecond: at, lastSecond: at + 3 }));
/** Two probes within a second, one of them from a port of the test. */
const SCAN = [40_003, 61_000].map((sourcePort) => ({ address: SCANNER, sourcePort, firstSecond: 2, lastSecond: 3 }));

const trace = (test: PortTest | null, attempts: ConnectionAttempt[], isShared = false, admitted = ['10.0.0.0/8']) =>
  evaluateTrace(test, { attempts: [...attempts, ...SCAN], admitted }, isShared);

describe('a trace', () => {
  it('identifies a node by the source ports of its test, whoever else tries', () => {
    const attempts = [...burst(OTHER, 1_000), ...burst(SITE, 40_000)];
    expect(trace(TEST, attempts, true)).toEqual({ result: 'dropped', addresses: [SITE] });
  });

  it('blames no stranger if the node itself is admitted', () => {
    expect(trace(TEST, [...burst(OTHER, 1_000), ...burst('10.1.1.1', 40_000)])).toEqual({ result: 'passed' });
  });

  it('suspects an address with as many attempts as the test, if the router changes source ports', () => {
    const attempts = [...burst(SITE, 1_000), ...retries(OTHER)];
    expect(trace(TEST, attempts)).toEqual({ result: 'suspected', addresses: [SITE] });
  });

  it('suspects every address that keeps retrying, if the node cannot be asked', () => {
    const attempts = [...retries(SITE), ...retries(OTHER), ...retries('10.1.1.1')];
    expect(trace(null, attempts)).toEqual({ result: 'suspected', addresses: [SITE, OTHER] });
  });

  it('names no address that may belong to another customer', () => {
    expect(trace(null, retries(OTHER), true)).toEqual({ result: 'suspected', addresses: [] });
  });

  it('does not take a scanner for a node', () => {
    expect([trace(TEST, []), trace(null, [])]).toEqual([{ result: 'passed' }, { result: 'passed' }]);
  });

  it('does not blame the firewall if the node gets an answer, or the rules are not loaded', () => {
    expect(trace({ result: 'refused' }, retries(SITE))).toEqual({ result: 'passed' });
    expect(evaluateTrace(TEST, { attempts: burst(SITE, 40_000), admitted: null }, false)).toEqual({ result: 'passed' });
  });

  it('is unknown if the port could not be observed', () => {
    expect(evaluateTrace(TEST, null, false)).toEqual({ result: 'unknown' });
  });
});
