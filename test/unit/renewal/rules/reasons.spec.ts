import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  isUrgent,
  needOfTarget,
  nextDue,
  RENEWAL_REASONS,
  whyRenew,
  type CaState,
  type OnRecord,
  type RenewalInput,
} from '../../../../src/renewal/rules/reasons.ts';
import { DAY_MS, HOUR_MS, plus, SECOND_MS } from '../../../../src/kernel/time.ts';
import { IN_USE, inputOf, issuedNow, moments, NOW, policies, policyOf, serials } from './worlds.ts';

const YEAR = policyOf(365 * 24 * 60);
const SERIAL = `01${'0'.repeat(30)}`;
const young = issuedNow(YEAR, plus(NOW, -DAY_MS), SERIAL);
const reasonOf = (input: RenewalInput, at = NOW) => whyRenew(input, at)?.reason ?? null;
const ca = (state: CaState['state'], ageMs = 2 * DAY_MS): CaState => ({ ...IN_USE, state, since: plus(NOW, -ageMs) });
const WEAK = { kind: 'rsa', modulusBits: 1_024, modulusIsOdd: true, exponent: 65_537n } as const;

const worlds: readonly (readonly [string, Partial<OnRecord>, Parameters<typeof inputOf>[2], string | null])[] = [
  ['all is well', {}, {}, null],
  ['it was revoked', { revokedAt: NOW }, {}, 'revoked'],
  ['it has expired, and its node is connected', { notAfter: plus(NOW, -HOUR_MS) }, {}, 'latent_expiry'],
  [
    'it has expired, and the state of its node is unknown',
    { notAfter: plus(NOW, -HOUR_MS) },
    { connected: null },
    'latent_expiry',
  ],
  [
    'it has expired, and its node is disconnected',
    { notAfter: plus(NOW, -HOUR_MS) },
    { connected: false },
    'renewal_due',
  ],
  ['the arbiter no longer trusts its CA', {}, { ca: ca('distrusted') }, 'latent_expiry'],
  [
    'the arbiter no longer trusts its CA, and its node is disconnected',
    {},
    { ca: ca('distrusted'), connected: false },
    'ca_retiring',
  ],
  ['its CA is retiring', {}, { ca: ca('retiring') }, 'ca_retiring'],
  ['it was revoked while the clock was ahead', { revokedAt: plus(NOW, 400 * DAY_MS) }, {}, 'revoked'],
  ['its CA began to retire while the clock was ahead', {}, { ca: ca('retiring', -400 * DAY_MS) }, 'ca_retiring'],
  ['its key is RSA-1024', { key: WEAK }, {}, 'key_too_weak'],
  ['its key cannot be read', { key: null }, {}, null],
  ['its cluster has another name', {}, { expectedSubject: 'CN=c2' }, 'profile_changed'],
  ['two thirds of its life are over', issuedNow(YEAR, plus(NOW, -300 * DAY_MS), SERIAL), {}, 'renewal_due'],
  [
    'it is a server’s and has expired',
    { purpose: 'server', notAfter: plus(NOW, -HOUR_MS) },
    { connected: null },
    'renewal_due',
  ],
];

describe('the reason to renew a certificate', () => {
  it.each(worlds)('when %s', (_, certificate, rest, expected) => {
    expect(reasonOf(inputOf({ ...young, ...certificate }, YEAR, rest))).toBe(expected);
  });

  it('is the one with the highest priority if several apply', () => {
    const all = { ...young, revokedAt: NOW, notAfter: plus(NOW, -HOUR_MS), key: WEAK };
    const world = { ca: ca('retiring'), expectedSubject: 'CN=c2' };
    const peeled = [
      inputOf(all, YEAR, world),
      inputOf({ ...all, revokedAt: null }, YEAR, world),
      inputOf({ ...all, revokedAt: null }, YEAR, { ...world, connected: false }),
      inputOf({ ...all, revokedAt: null }, YEAR, { ...world, connected: false, ca: IN_USE }),
      inputOf({ ...all, revokedAt: null, key: null }, YEAR, { ...world, connected: false, ca: IN_USE }),
      inputOf({ ...all, revokedAt: null, key: null }, YEAR, { connected: false }),
    ];
    expect(peeled.map((input) => reasonOf(input))).toEqual(RENEWAL_REASONS);
  });

  it('is urgent only if the vote may be lost at any moment', () => {
    expect(RENEWAL_REASONS.filter(isUrgent)).toEqual(['revoked', 'latent_expiry']);
  });

  it('can be a shortened policy, within a day of the change', () => {
    const short = policyOf(30 * 24 * 60);
    const set = plus(NOW, -2 * DAY_MS);
    const old = issuedNow(YEAR, plus(NOW, -10 * DAY_MS), `01${'f'.repeat(30)}`);
    const input = inputOf(old, short, { policySince: set });
    expect(whyRenew(input, NOW)).toMatchObject({ reason: 'profile_changed', since: set });
    expect(whyRenew(input, set)).toBeNull();
    expect(nextDue(input, set)).toMatchObject({ reason: 'profile_changed' });
    expect(reasonOf(inputOf(issuedNow(short, NOW, SERIAL), short, { policySince: set }))).toBeNull();
  });

  it('is never a lengthened policy, because the shorter certificate simply runs out', () => {
    expect(reasonOf(inputOf(issuedNow(policyOf(60), NOW, SERIAL), YEAR, { policySince: NOW }))).toBeNull();
  });

  it('is not its age if it expires with its CA, because a new one would not last longer', () => {
    const cut = {
      ...young,
      issuedAt: plus(NOW, -30 * DAY_MS),
      notBefore: plus(NOW, -30 * DAY_MS),
      notAfter: plus(NOW, DAY_MS),
    };
    expect(reasonOf(inputOf(cut, YEAR, { ca: { ...IN_USE, notAfter: cut.notAfter } }))).toBeNull();
    expect(reasonOf(inputOf(cut, YEAR))).toBe('renewal_due');
    expect(reasonOf(inputOf(cut, YEAR, { ca: { ...ca('retiring'), notAfter: cut.notAfter } }))).toBe('ca_retiring');
  });

  it('has a start time that is never in the future (invariant 17)', async () => {
    await fc.assert(
      fc.property(policies, moments, serials, fc.integer({ min: 0, max: 900 }), (policy, issued, serial, days) => {
        const now = plus(issued, days * DAY_MS);
        const need = whyRenew(inputOf(issuedNow(policy, issued, serial), policy), now);
        if (need === null) return;
        expect(need.since).toBeLessThanOrEqual(need.dueAt);
        expect(need.dueAt).toBeLessThanOrEqual(now);
        expect(need.message).toContain('10.77.1.1');
      }),
    );
  });

  it('never applies right after issuing, whatever the policy', async () => {
    await fc.assert(
      fc.property(policies, moments, serials, (policy, issued, serial) => {
        const input = inputOf(issuedNow(policy, issued, serial), policy, { policySince: issued });
        expect(whyRenew(input, issued)).toBeNull();
        expect(nextDue(input, issued)?.dueAt).toBeGreaterThan(issued);
      }),
    );
  });

  it('changes with time exactly at the predicted moment', async () => {
    await fc.assert(
      fc.property(policies, moments, serials, (policy, issued, serial) => {
        const input = inputOf(issuedNow(policy, issued, serial), policy);
        const next = nextDue(input, issued);
        if (next === null) throw new Error('a client certificate always ends');
        expect(whyRenew(input, plus(next.dueAt, -1))).toBeNull();
        expect(whyRenew(input, next.dueAt)).toEqual(next);
        const last = nextDue(input, next.dueAt);
        expect(last).toMatchObject({ reason: 'latent_expiry', dueAt: plus(input.certificate.notAfter, SECOND_MS) });
        expect(nextDue(input, last?.dueAt ?? issued)).toBeNull();
      }),
    );
  });
});

describe('what a cluster needs', () => {
  const later = issuedNow(YEAR, plus(NOW, -DAY_MS), `01${'8'.repeat(30)}`);

  it('is the most important need among its nodes, with the serials that are due', () => {
    const due = issuedNow(YEAR, plus(NOW, -300 * DAY_MS), SERIAL);
    const refused = { ...later, revokedAt: NOW };
    const need = needOfTarget([inputOf(due, YEAR), inputOf(refused, YEAR)], NOW);
    expect(need).toMatchObject({ need: { reason: 'revoked' }, serials: [due.serial, refused.serial].toSorted() });
    expect(need?.endsAt).toBe(due.notAfter);
  });

  it('is nothing while no certificate is due; the next due time is the earliest of them', () => {
    const both = [inputOf(young, YEAR), inputOf(later, YEAR)];
    const need = needOfTarget(both, NOW);
    expect(need).toMatchObject({ need: null, serials: [] });
    const nexts = both.map((input) => nextDue(input, NOW)?.dueAt ?? 0);
    expect(need?.next?.dueAt).toBe(Math.min(...nexts));
  });

  it('is not known without certificates', () => {
    expect(needOfTarget([], NOW)).toBeNull();
  });
});
