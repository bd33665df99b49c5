import { expect, it } from 'vitest';
import { refusalOf, type ShownToQnetd } from '../../../../src/certificates/rules/refusal.ts';
import { DAY_MS, instant, plus } from '../../../../src/kernel/time.ts';

const NOW = instant(Date.parse('2026-03-01T12:00:00Z'));
const DAY_AGO = plus(NOW, -DAY_MS);
const GOOD: ShownToQnetd = { notAfter: plus(NOW, DAY_MS), revokedAt: null, untrustedSince: undefined };

it.each<[string, Partial<ShownToQnetd>, ReturnType<typeof refusalOf>]>([
  ['is good', {}, null],
  ['has no recorded expiry', { notAfter: null }, null],
  ['is in its last second', { notAfter: plus(NOW, -999) }, null],
  ['has ended', { notAfter: plus(NOW, -1_000) }, { cause: 'ended', since: plus(NOW, -1_000) }],
  [
    'was revoked, whatever else applies',
    { revokedAt: DAY_AGO, notAfter: DAY_AGO },
    { cause: 'revoked', since: DAY_AGO },
  ],
  ['comes from a distrusted CA', { untrustedSince: DAY_AGO }, { cause: 'ca_not_trusted', since: DAY_AGO }],
  [
    'comes from a CA whose trust was removed by hand',
    { untrustedSince: null },
    { cause: 'ca_not_trusted', since: null },
  ],
])('the next handshake of a node whose certificate %s', (_, change, refusal) => {
  expect(refusalOf({ ...GOOD, ...change }, NOW)).toEqual(refusal);
});
