import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { addressText, ipAddress, isAmong } from '../../../../src/kernel/ip-address.ts';
import { contains } from '../../../../src/kernel/address-ranges.ts';
import { admittedBy } from '../../../../src/conformance/rules/nft-admitted.ts';
import { readRuleset } from '../../../../src/conformance/rules/nft-ruleset.ts';
import { ACCEPT, DROP, port, rules, rulesetOf, source } from './seen.ts';
import { repeats } from '../../../runner/selection.ts';

const value = (text: string): bigint => ipAddress(text)?.value ?? -1n;
const ASKED = ['10.0.0.1', '10.0.0.2'];

/** The addresses that can reach port 5410: the first and last of each range, and whether the result is exact. */
const admits = (text: string, family: 4 | 6 = 4) => {
  const { addresses, exact } = admittedBy(rules(text), { family, port: 5410 });
  const shown = addresses.map(([first, last]) => [first, last].map((one) => addressText({ family, value: one })));
  return [shown.map(([first, last]) => (first === last ? first : `${first}-${last}`)), exact] as const;
};
const EVERYBODY = ['0.0.0.0-255.255.255.255'];
const BOTH = ['10.0.0.1-10.0.0.2'];
const meta = (key: string, right: unknown, op = '==') => ({ match: { op, left: { meta: { key } }, right } });
const state = (right: unknown) => ({ match: { op: 'in', left: { ct: { key: 'state' } }, right } });
const inChain = (chain: string, ...expr: object[]) => ({ rule: { family: 'inet', table: 't', chain, expr } });

describe('the addresses that a rule set admits to a port', () => {
  it.each<[string, string, ReturnType<typeof admits>]>([
    ['there are no rules', rulesetOf([]), [EVERYBODY, true]],
    ['everything is dropped', rulesetOf([], 'drop'), [[], true]],
    [
      'one is accepted, the rest dropped',
      rulesetOf([[port(5410), source('==', '10.0.0.1'), ACCEPT]], 'drop'),
      [['10.0.0.1'], true],
    ],
    ['another port is accepted', rulesetOf([[port(22), ACCEPT]], 'drop'), [[], true]],
    [
      'a range of ports is accepted',
      rulesetOf([[port({ set: [22, { range: [5403, 5420] }] }), ACCEPT]], 'drop'),
      [EVERYBODY, true],
    ],
    ['all but two are dropped', rulesetOf([[port(5410), source('!=', { set: ASKED }), DROP]]), [BOTH, true]],
    [
      'all but three are dropped',
      rulesetOf([[port(5410), source('!=', { set: [...ASKED, '10.0.0.3'] }), DROP]]),
      [['10.0.0.1-10.0.0.3'], true],
    ],
    [
      'one more is accepted',
      rulesetOf([[source('==', { set: [...ASKED, '10.0.0.3'] }), ACCEPT]], 'drop'),
      [['10.0.0.1-10.0.0.3'], true],
    ],
    [
      'a whole network is accepted',
      rulesetOf([[source('==', { prefix: { addr: '10.0.0.0', len: 24 } }), ACCEPT]], 'drop'),
      [['10.0.0.0-10.0.0.255'], true],
    ],
    [
      'packets of open connections are accepted',
      rulesetOf([[state(['established', 'related']), ACCEPT]], 'drop'),
      [[], true],
    ],
    ['new connections are accepted', rulesetOf([[state(['new']), ACCEPT]], 'drop'), [EVERYBODY, true]],
    ['the loopback is accepted', rulesetOf([[meta('iif', 'lo'), ACCEPT]], 'drop'), [[], true]],
    ['UDP is accepted', rulesetOf([[meta('l4proto', 'udp'), ACCEPT]], 'drop'), [[], true]],
    [
      'one interface is accepted',
      rulesetOf([[meta('iifname', 'eth0'), source('==', '10.0.0.1'), ACCEPT]], 'drop'),
      [['10.0.0.1'], false],
    ],
    ['there is an iptables target', rulesetOf([[{ xt: { type: 'target', name: 'X' } }]], 'drop'), [EVERYBODY, false]],
    ['an iptables match drops packets', rulesetOf([[{ xt: { type: 'match', name: 'X' } }, DROP]]), [EVERYBODY, false]],
    [
      'a chain is called',
      rulesetOf([[port(5410), { jump: { target: 'c' } }]], 'drop', [
        { chain: { family: 'inet', table: 't', name: 'c' } },
        inChain('c', source('==', '10.0.0.2'), { return: null }),
        inChain('c', source('==', '@s'), ACCEPT),
        { set: { family: 'inet', table: 't', name: 's', type: 'ipv4_addr', elem: ASKED } },
      ]),
      [['10.0.0.1'], true],
    ],
    ['a chain calls itself', rulesetOf([[{ jump: { target: 'input' } }]], 'drop'), [EVERYBODY, false]],
    [
      'there are two chains',
      rulesetOf([[source('!=', { set: ASKED }), DROP]], 'accept', [
        { chain: { family: 'ip', table: 'u', name: 'i', type: 'filter', hook: 'input', policy: 'drop' } },
        { rule: { family: 'ip', table: 'u', chain: 'i', expr: [source('==', '10.0.0.1'), ACCEPT] } },
      ]),
      [['10.0.0.1'], true],
    ],
  ])('when %s', (_, text, expected) => {
    expect(admits(text)).toEqual(expected);
  });

  it('are computed separately for IPv6, which an IPv4 table does not block', () => {
    const onlyIpv4 = rulesetOf([[source('!=', { set: ASKED }), DROP]]);
    expect(admits(onlyIpv4, 6)).toEqual([['::-ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff'], true]);
    expect(admits(rulesetOf([[source('!=', 'fd00:0::1', 'ip6'), DROP]]), 6)).toEqual([['fd00::1'], true]);
  });

  it('are unknown for an invalid rule set', () => {
    for (const text of ['', '{}', '[]', '{"nftables":[]}', '{"nftables":[{"rule":{}}]}', rulesetOf([]).slice(0, -4)])
      expect(readRuleset(text)).toBeNull();
  });

  it('include every address that an accepting rule could admit, whatever the other rules are', async () => {
    const condition = fc.oneof(
      fc.constantFrom(port(5410), port(22), source('==', '10.0.0.1'), source('!=', { set: ASKED }), meta('iif', 'lo')),
      fc.record({ match: fc.anything() }),
      fc.constant({ limit: { rate: 3 } }),
    );
    const rule = fc.array(condition, { maxLength: 3 });
    await fc.assert(
      fc.property(fc.array(rule, { maxLength: 6 }), (before) => {
        // Rules without a verdict affect no packet.
        const text = rulesetOf([...before, [port(5410), source('==', '10.0.0.2'), ACCEPT]], 'drop');
        const read = readRuleset(text);
        if (!read) return;
        const { addresses } = admittedBy(read, { family: 4, port: 5410 });
        expect(contains(addresses, value('10.0.0.2'))).toBe(true);
      }),
      { numRuns: repeats(500) },
    );
  });
});

describe('an address', () => {
  it.each([
    ['10.0.0.1', '::ffff:10.0.0.1'],
    ['fd00::1', 'FD00:0:0:0:0:0:0:1'],
    ['::', '0:0:0:0:0:0:0:0'],
    ['::10.0.0.1', '::a00:1'],
  ])('%s equals %s', (one, other) => {
    expect(ipAddress(one)).toEqual(ipAddress(other));
    expect(ipAddress(one)).not.toBeNull();
  });

  it.each([
    '0.0.0.0',
    '192.0.2.255',
    '::',
    '::1',
    'fd00::',
    'fd00::1',
    '2001:db8::1:0:0:1',
    '1:2:3:4:5:6:7:8',
    'a:0:b::c',
  ])('%s is unchanged after parsing and formatting', (text) => {
    const address = ipAddress(text);
    expect(address && addressText(address)).toBe(text);
  });

  it('is found in any notation, but never in the other address family', () => {
    expect(isAmong('::ffff:10.0.0.1', ['pve1', '10.0.0.1'])).toBe(true);
    expect(isAmong('::1', ['0.0.0.1'])).toBe(false);
    expect(isAmong('pve1', ['pve1'])).toBe(false);
  });

  it.each(['010.0.0.1', '0x7f.0.0.1', '127.1', '2130706433'])('%s is refused, also inside IPv6', (text) => {
    expect([text, `::${text}`, `::ffff:${text}`].map(ipAddress)).toEqual([null, null, null]);
  });

  it.each(['', 'pve1', '10.0.0', '10.0.0.256', '1::2::3', '1:2:3:4:5:6:7', 'fd00::g', ':', '1:2:3:4:5:6:7:8:9'])(
    '%j is invalid',
    (text) => {
      expect(ipAddress(text)).toBeNull();
    },
  );
});
