import { describe, expect, it } from 'vitest';
import { keepChecks } from '../../../../src/conformance/rules/judge.ts';
import { redirectVerdict } from '../../../../src/conformance/rules/port-check.ts';
import { qnetdJob } from '../../../../src/kernel/findings/actions.ts';
import { arbiterSeen, NOW, ofArbiter, output, port, rules, source } from './seen.ts';

const SITE = { prefix: { addr: '10.77.1.0', len: 24 } };
const LOCAL = { match: { op: '==', left: { fib: { result: 'type', flags: ['daddr'] } }, right: 'local' } };
const rule = (from: object, dialled = 444, to = 5410) => [port(dialled), from, LOCAL, { redirect: { port: to } }];
const FOUR = rule(source('==', SITE));
const SIX = rule(source('==', '2001:db8::1', 'ip6'));

describe('redirect_loaded', () => {
  const repair = qnetdJob('redirect', 'north', 'acme');
  const recorded = { port: 444, sources: ['10.77.1.0/24', '2001:db8::1'], isEnding: false, to: 5410, repair };
  const place = { family: 'inet', table: 'umpire_redirect_5410', chain: 'prerouting' };

  it.each([
    ['the recorded rules', [FOUR, SIX], 'met'],
    ['no rule', [], 'failed'],
    ['only one protocol', [FOUR], 'failed'],
    ['another dialled port', [rule(source('==', SITE), 443), SIX], 'failed'],
    ['another qnetd', [rule(source('==', SITE), 444, 5411), SIX], 'failed'],
    ['a part of the range', [rule(source('==', '10.77.1.1')), SIX], 'failed'],
    ['a further address', [rule(source('==', { set: [SITE, '10.9.9.9'] })), SIX], 'failed'],
  ])('%s', (_, loaded, result) => {
    const nftables = [{ metainfo: {} }, ...loaded.map((expr) => ({ rule: { ...place, expr } }))];
    expect(redirectVerdict(recorded, rules(JSON.stringify({ nftables }))).result).toBe(result);
  });

  it('is unknown if the rules cannot be read', () => {
    expect(redirectVerdict(recorded, null).result).toBe('unknown');
  });
});

describe('the files of an arbiter', () => {
  const OTHER = output(`${'0'.repeat(64)} other`);
  const notMet = (change: Parameters<typeof arbiterSeen>[0], wasCurrent = false) => {
    const before = wasCurrent ? keepChecks(NOW, ofArbiter(arbiterSeen()), []).kept : [];
    const { kept } = keepChecks(NOW, ofArbiter(arbiterSeen(change)), before);
    return kept
      .filter(({ result }) => result !== 'met')
      .map(({ code, isDue }) => `${isDue ? 'due' : 'failed'} ${code}`);
  };

  it('are only due if an earlier version has left them', () => {
    expect(notMet({ guard: OTHER, restorer: OTHER })).toEqual(['due boot_guard_current', 'due rules_come_back']);
  });

  it('fail if somebody has changed them, or has stopped the timer', () => {
    expect(notMet({ guard: OTHER }, true)).toEqual(['failed boot_guard_current']);
    expect(notMet({ restorerRuns: { ...output(''), exitCode: 3 } })).toEqual(['failed rules_come_back']);
  });
});
