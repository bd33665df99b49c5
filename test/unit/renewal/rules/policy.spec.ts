import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  lifeOf,
  renewalPolicy,
  RENEWED_KINDS,
  usualPolicy,
  windowBounds,
  windowFor,
  policyInForce,
  type SetPolicy,
} from '../../../../src/renewal/rules/policy.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../../src/kernel/time.ts';
import { issuedNow, moments, NOW, policies, policyOf, serials } from './worlds.ts';

const DAY = 24 * 60;
const codeOf = (validityMinutes: number, renewBeforeMinutes: number | null) => {
  const made = renewalPolicy('client', { validityMinutes, renewBeforeMinutes });
  return made.ok ? 'ok' : made.findings[0]?.code;
};

describe('a renewal policy', () => {
  it('accepts a validity of an hour to 825 days, and renews at two thirds by default', () => {
    expect(policyOf(60)).toMatchObject({ profile: { lifetimeMs: HOUR_MS }, renewBeforeMs: 20 * MINUTE_MS });
    expect(policyOf(825 * DAY)).toMatchObject({ renewBeforeMs: 275 * DAY_MS });
    expect(codeOf(59, null)).toBe('invalid_validity');
    expect(codeOf(825 * DAY + 1, null)).toBe('invalid_validity');
    expect(codeOf(100.5, null)).toBe('invalid_validity');
  });

  it.each([30 * DAY, 30 * DAY + 1, 30 * DAY - 1, 1e12])(
    'refuses a window of %d minutes as too long for a validity of 30 days',
    (renewBefore) => expect(codeOf(30 * DAY, renewBefore)).toBe('renewal_window_too_long'),
  );

  it.each([0, -5, 1, 10.5, Number.NaN, 4 * DAY])(
    'refuses a window of %d minutes: no room for another try',
    (renewBefore) => {
      expect(codeOf(30 * DAY, renewBefore)).toBe('renewal_window_too_short');
    },
  );

  it('never requires a window longer than a week', () => {
    expect(windowBounds(365 * DAY).min).toBe(7 * DAY);
    expect(windowBounds(60)).toEqual({ min: 10, max: 45 });
  });

  it('has defaults within its own bounds', () => {
    expect(RENEWED_KINDS.map((kind) => usualPolicy(kind).renewBeforeMs / DAY_MS)).toEqual([365 / 3, 275]);
  });

  it('keeps the window within each certificate’s validity, whichever policy it was issued under', async () => {
    await fc.assert(
      fc.property(policies, policies, moments, serials, (then, today, at, serial) => {
        const certificate = issuedNow(then, at, serial);
        const window = windowFor(today, certificate);
        expect(window).toBeGreaterThan(0);
        expect(window).toBeLessThanOrEqual((lifeOf(certificate) * 3) / 4 + 1);
      }),
    );
  });
});

describe('the policy in force', () => {
  const set = (customerId: string | null, validityMinutes: number): SetPolicy => ({
    kind: 'client',
    customerId,
    validityMinutes,
    renewBeforeMinutes: null,
    version: 1,
    updatedAt: NOW,
  });

  it('is the customer’s, else everybody’s, else the default', () => {
    const both = [set(null, 90 * DAY), set('a', 14 * DAY)];
    expect(policyInForce('client', both, 'a')).toMatchObject({
      source: 'customer',
      settings: { validityMinutes: 14 * DAY },
    });
    expect(policyInForce('client', both, 'b')).toMatchObject({ source: 'everybody', since: NOW });
    expect(policyInForce('client', both, null)).toMatchObject({ source: 'everybody' });
    expect(policyInForce('server', both, null)).toMatchObject({ source: 'default', since: null });
    expect(policyInForce('client', [], 'a')).toMatchObject({ source: 'default' });
  });

  it('never violates the current bounds', () => {
    expect(policyInForce('client', [set(null, 90 * DAY), set('a', 5)], 'a')).toMatchObject({ source: 'everybody' });
    expect(policyInForce('client', [set(null, 5)], null)).toMatchObject({ source: 'default' });
  });
});
